/** The names of Kubernetes resources. */

/**
 * Converts to an RFC 1123 name: at most 253 lowercase letters, digits, dots and dashes, with no dot or dash
 * at either end.
 */
export function toKubernetesName(name: string): string {
  const sanitized = name
    .toLowerCase()
    .replaceAll(/[^a-z0-9.-]/g, '-')
    .replaceAll(/[.-]*\.[.-]*/g, '.')
    .slice(0, 253)
    .replaceAll(/^[.-]+|[.-]+$/g, '');
  return sanitized === '' ? 'topic' : sanitized;
}
