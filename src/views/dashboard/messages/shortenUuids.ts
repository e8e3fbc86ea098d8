/** Shortens the UUIDs in the text of a row, so that the fields after them are visible. */

const uuidPattern = /(?<![\da-f])[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?![\da-f])/gi;

/** A text is always less than this many times as long as its shortened form. */
export const maxShorteningFactor = 5;

export function isUuid(text: string): boolean {
  return text.match(uuidPattern)?.[0] === text;
}

/** Retains both ends, because UUIDs of version 7 share their start, and those of version 1 their end. */
export function shortenUuids(text: string, shouldRetain?: (uuid: string) => boolean): string {
  return text.replace(uuidPattern, (uuid) => {
    if (shouldRetain?.(uuid)) return uuid;
    return `${uuid.slice(0, 4)}…${uuid.slice(-4)}`;
  });
}
