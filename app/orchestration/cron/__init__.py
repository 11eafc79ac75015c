"""Cron expressions, time zones and calendar arithmetic, shared by validation and the CronJob controller."""
