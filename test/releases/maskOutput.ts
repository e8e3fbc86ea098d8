/** Replaces the parts of an output that vary between runs, and sentences for people. Types and formats stay. */
export function maskOutput(output: string): string {
  return (
    output
      // Free ports. The fixed ports of the uses are below 30000.
      .replace(/(?<=127\.0\.0\.1:)[3-6]\d{4}\b/g, 'PORT')
      // The current time. The fixed timestamps of the uses are in 2020.
      .replace(/\b(?:1[7-9]|2\d)\d{11}\b/g, '9999999999999')
      .replace(/\b20(?!20)\d\d-\d\d-\d\d[T ][\d:.]+/g, (time) => time.replace(/\d/g, '9'))
      // The random part of a member ID.
      .replace(/(?<=rdkafka-)[\w-]{22}/g, 'ID')
      .replace(/(?<="waitedMs":)[\d.]+/g, '0')
      .replace(/(?<="(?:notice|note|message|fix|untrustedText)":)"(?:[^"\\]|\\.)+"/g, '"…"')
      .replace(/(?<="notes":)\[(?:"(?:[^"\\]|\\.)*",?)*\]/g, '["…"]')
      // Git would convert the line ends of CSV.
      .replaceAll('\r', '␍')
  );
}
