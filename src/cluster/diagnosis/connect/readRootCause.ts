/** Reduces the stack trace of a failed connector to one line that can be logged and displayed. */
import { credentialWord } from '../../../base/settings/credentialNames.ts';
import { escapeUnprintable, truncateToWidth } from '../../../base/text/textWidth.ts';

const maxCauseWidth = 300;
const maxScannedLength = 2_000;
const mask = '***';
const packagePrefix = /^(?:[a-z_]\w*\.)+(?=[A-Z])/;
const frameStart = /\n\s+(?:at |\.\.\. \d|Suppressed: )/;
const urlUserInfo = /(:\/\/[^\s:/]*:|jdbc:oracle:\w+:[^\s/@]+\/)\S*@/g;
const authorization = /\b(Bearer |Basic )(?![a-z]+\b)[\w.~+/=-]{8,}/g;
const secretValue = String.raw`(?:"(?:\\.|[^"\\])*"?|'[^']*'?|\{[^}]*\}?|\S+)`;
const secretAssignment = new RegExp(
  `(${credentialWord}["']? ?[=:] ?(?:Bearer |Basic )?)${secretValue}`,
  'gi',
);
/** Kafka's `ConfigException` has the value before the name. */
const invalidSecret = new RegExp(
  String.raw`(Invalid value ).*(?= for configuration \S*${credentialWord})`,
  'i',
);

/** Returns the innermost exception with a message. If none has a message, returns the innermost one. */
export function readRootCause(trace: string): string | undefined {
  // The causes of suppressed exceptions are indented, so they do not match.
  const exceptions = trace.split('\nCaused by: ').map(readHeading);
  const chain = exceptions.filter((heading) => heading !== '' && !heading.startsWith('[CIRCULAR'));
  const cause = chain.findLast((heading) => heading.includes(': ')) ?? chain.at(-1);
  if (cause === undefined) return undefined;
  return truncateToWidth(escapeUnprintable(maskLikelySecrets(cause)), maxCauseWidth);
}

function readHeading(exception: string): string {
  const [heading = ''] = exception.slice(0, maxScannedLength).split(frameStart);
  const words = heading.trim().split(/\s+/);
  // The password in an incomplete URL would not be recognised.
  if (heading.length === maxScannedLength) words.splice(-1, 1, '…');
  return words.join(' ').replace(packagePrefix, '');
}

/** The connector's configuration is not read, so secrets are recognised by their context. */
function maskLikelySecrets(text: string): string {
  return text
    .replace(invalidSecret, `$1${mask}`)
    .replace(authorization, `$1${mask}`)
    .replace(secretAssignment, `$1${mask}`)
    .replace(urlUserInfo, `$1${mask}@`);
}
