/** Generates UUIDs in Kafka's text format from an injected random source. */

/**
 * Returns 16 random bytes as 22 base64url characters. As in Kafka, the result never starts with '-', which
 * command-line tools would read as an option.
 */
export function randomUuid(random: () => number): string {
  for (;;) {
    const bytes = Buffer.alloc(16);
    for (let index = 0; index < bytes.length; index++) bytes[index] = Math.floor(random() * 256);
    const text = bytes.toString('base64url');
    if (!text.startsWith('-')) return text;
  }
}
