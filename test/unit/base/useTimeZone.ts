/** Sets the local time zone for the tests of the current suite. */

export function useTimeZone(name: string): void {
  const originalZone = process.env.TZ;
  before(() => {
    process.env.TZ = name;
  });
  after(() => {
    if (originalZone === undefined) delete process.env.TZ;
    else process.env.TZ = originalZone;
  });
}
