/** Sets the local time zone for the tests of the current suite. */

export function useTimeZone(name: string): void {
  const originalVariable = process.env.TZ;
  const originalZone = originalVariable ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
  before(() => {
    process.env.TZ = name;
  });
  after(() => {
    // On Windows, deleting the variable does not restore the zone.
    process.env.TZ = originalZone;
    if (originalVariable === undefined) delete process.env.TZ;
  });
}
