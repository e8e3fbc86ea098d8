/**
 * Time zones. Local time means the zone of the user's page, because Eddy's process often has another one, as
 * in a container or over SSH. `process.env.TZ` cannot be set instead, because extensions and tabs share it.
 */
import { BoundedMap } from '../collections/boundedMap.ts';

const dayMs = 86_400_000;
const maxCachedDays = 1_000;

export type Zone = TimeZone | 'process' | 'utc';

/** The zones of one user. They are functions, because they can change at any time. */
export interface UserZones {
  /** Returns the zone of the user's clock. Filters and files use it for a time that has no zone. */
  getLocalZone(): Zone;
  /** Returns the zone of displayed times: the local one, or UTC. */
  getShownZone(): Zone;
}

export const processZones: UserZones = { getLocalZone: () => 'process', getShownZone: () => 'process' };

class TimeZone {
  /** An IANA name, such as `Asia/Seoul`. */
  readonly name: string;
  readonly #format: Intl.DateTimeFormat;
  /** The offsets at the start of UTC days. `Intl` is too slow to query for every message. */
  readonly #offsetsByDay = new BoundedMap<number, number>(maxCachedDays);

  /** @throws {RangeError} if the name is unknown */
  constructor(name: string) {
    this.name = name;
    this.#format = new Intl.DateTimeFormat('en-US', { timeZone: name, timeZoneName: 'longOffset' });
  }

  /** Returns the timestamp whose UTC fields are those that a clock in this zone shows. */
  toWallTime(at: number): number {
    return at + this.#getOffsetMs(at);
  }

  /** A time that a clock change skips moves forward. A time that occurs twice is the earlier one. */
  fromWallTime(wallTime: number): number {
    const withEarlierOffset = wallTime - this.#getOffsetMs(wallTime - dayMs);
    if (this.toWallTime(withEarlierOffset) === wallTime) return withEarlierOffset;
    const withLaterOffset = wallTime - this.#getOffsetMs(wallTime + dayMs);
    return this.toWallTime(withLaterOffset) === wallTime ? withLaterOffset : withEarlierOffset;
  }

  #getOffsetMs(at: number): number {
    const day = Math.floor(at / dayMs);
    const getAtStart = (index: number): number =>
      this.#offsetsByDay.getOrCreate(index, () => this.#queryOffsetMs(index * dayMs));
    const offsetMs = getAtStart(day);
    return offsetMs === getAtStart(day + 1) ? offsetMs : this.#queryOffsetMs(at);
  }

  #queryOffsetMs(at: number): number {
    if (Number.isNaN(new Date(at).getTime())) return 0;
    const offset = /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(this.#format.format(at));
    if (offset === null) return 0;
    const [, sign, hours, minutes, seconds = 0] = offset;
    const offsetMs = (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds)) * 1_000;
    return sign === '-' ? -offsetMs : offsetMs;
  }
}

/** Returns the zone of the process if Node.js does not know the name. */
export function findTimeZone(name: string): Zone {
  try {
    return new TimeZone(name);
  } catch {
    return 'process';
  }
}

export function getZoneName(zone: Zone): string {
  if (zone === 'process') return new Intl.DateTimeFormat().resolvedOptions().timeZone;
  return zone === 'utc' ? 'UTC' : zone.name;
}
