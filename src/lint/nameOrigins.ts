/** Reads the files that show where the topic names of a folder come from. */
import { basename, join } from 'node:path';

export interface NameOrigins {
  /** The service name of each module, by its folder. Folders are relative with `/`; the scanned folder is `.`. */
  readonly serviceNames: Readonly<Record<string, string>>;
}

/** `projects` and `paths` are relative to `folder`. */
export function readNameOrigins(
  folder: string,
  { projects }: { readonly projects: readonly string[]; readonly paths: readonly string[] },
): NameOrigins {
  return {
    serviceNames: Object.fromEntries(projects.map((project) => [project, basename(join(folder, project))])),
  };
}
