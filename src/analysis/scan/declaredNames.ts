/** Extracts the name that a module declares in its manifest. */

/** Returns the package name in a manifest. `read` is called only for file formats that can declare a name. */
export function readManifestName(fileName: string, read: () => string): string | undefined {
  switch (fileName) {
    case 'package.json':
    case 'project.json':
    case 'composer.json':
      return asLiteralName(/"name"\s*:\s*"(?:[^"/]*\/)?([^"]*)"/.exec(read())?.[1]);
    case 'pom.xml':
      return asLiteralName(/<artifactId>([^<]*)</.exec(read().replace(/<parent>.*?<\/parent>/s, ''))?.[1]);
    case 'go.mod':
      return asLiteralName(
        /^module\s+(\S+)/m
          .exec(read())?.[1]
          ?.replace(/\/v\d+$/, '')
          .split('/')
          .at(-1),
      );
    case 'Cargo.toml':
    case 'pyproject.toml':
    case 'build.sbt':
      return asLiteralName(/^name\s*:?=\s*["']([^"']*)/m.exec(read())?.[1]);
    default:
      return undefined;
  }
}

/** Returns undefined for a value that a build tool fills in, such as `@project.name@`. */
export function asLiteralName(value: string | undefined): string | undefined {
  return value !== undefined && /^[\w. -]+$/.test(value) ? value : undefined;
}
