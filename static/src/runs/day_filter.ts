/** Return the query parameters for the runs that were used on a day, such as "2027-01-08", in the viewer's time zone. */
export function dayParameters(day: string): string[] {
  const start = new Date(`${day}T00:00`);
  // A date field reports the year 0002 while the user is typing 2027.
  if (!(start.getFullYear() > 1970 && start.getFullYear() < 9998)) return [];
  const end = new Date(start.getFullYear(), start.getMonth(), start.getDate() + 1);
  return [`used_from=${start.toISOString()}`, `used_until=${end.toISOString()}`];
}
