/**
 * Finds the class that a `@KafkaListener` method receives, in Java or Kotlin. Spring's JsonDeserializer needs
 * its name in the type header.
 */

/** Limits the text that the patterns examine. */
const maxDeclarationLength = 2_000;

/**
 * Returns undefined unless the class is imported by name, and so is certainly the intended one.
 * @param line the zero-based number of a line of the annotation
 */
export function findListenerClass(source: string, line: number): string | undefined {
  const lineEnd = source.split('\n', line + 1).join('\n').length;
  const start = source.lastIndexOf('@KafkaListener', lineEnd);
  if (start === -1) return undefined;
  const text = source.slice(start, start + maxDeclarationLength).replaceAll(/"(?:\\.|[^"\\])*"/g, '');
  const declaration = text.replaceAll(/@[\w.]+\s*(?:\([^()]*\))?/g, '');
  const parameters = /^[^(){};]*\(([^()]*)\)/.exec(declaration)?.[1] ?? '';
  const imports = [...source.matchAll(/^import\s+([\w.]+)/gm)].flatMap(([, name]) => name ?? []);
  const classes = (parameters.match(/\b[A-Z]\w*/g) ?? []).flatMap(
    (name) => imports.find((imported) => imported.endsWith(`.${name}`)) ?? [],
  );
  const ownClasses = classes.filter(
    (name) => !/^(?:java|kotlin|org\.springframework|org\.apache)\./.test(name),
  );
  return ownClasses.length === 1 ? ownClasses[0] : undefined;
}
