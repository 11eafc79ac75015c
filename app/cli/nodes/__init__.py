"""`synod test`: test a node program."""
