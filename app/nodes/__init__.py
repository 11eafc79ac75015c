"""Node programs: a user's own nodes, which `synod test` runs and checks."""
