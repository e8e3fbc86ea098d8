/** Reads `uses/*.sh`. A use starts with `## TITLE`. Each line is a command, which indented lines continue. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface ScriptUse {
  readonly title: string;
  readonly commands: readonly string[];
}

export function readUses(): readonly ScriptUse[] {
  return globSync('uses/*.sh', { cwd: import.meta.dirname })
    .sort()
    .flatMap((file) =>
      readFileSync(join(import.meta.dirname, file), 'utf8')
        .split(/^## /m)
        .slice(1),
    )
    .map((section) => {
      const [title = '', ...commands] = section.trim().split(/\n+(?! )/);
      return { title, commands };
    });
}

/** Returns false if `EDDY_USES` has a pattern that the title does not match. */
export function isSelectedUse({ title }: ScriptUse): boolean {
  return new RegExp(process.env.EDDY_USES ?? '').test(title);
}
