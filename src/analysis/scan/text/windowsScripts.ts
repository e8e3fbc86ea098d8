/**
 * Rewrites the lists and loops of PowerShell and batch files as those of a POSIX shell. All offsets stay the
 * same.
 */

export function asPosixScript(path: string, text: string): string {
  if (/\.psm?1$/i.test(path)) return fromPowerShell(text);
  return /\.(?:bat|cmd)$/i.test(path) ? fromBatch(text) : text;
}

function fromPowerShell(text: string): string {
  return text
    .replace(/\$(\w+)[ \t]*=[ \t]*@\(([^(){}]*)\)/g, (matchedText, name: string, items: string) =>
      `${name}=(${items.replaceAll(',', ' ')})`.padStart(matchedText.length),
    )
    .replace(/\bforeach ?\(\$(\w+) in (\$\w+|@\([^(){}]*\))\)/gi, (matchedText, name: string, list: string) =>
      `for ${name} in ${list.replace(/[@(),\r\n]/g, ' ')};`.padStart(matchedText.length),
    );
}

function fromBatch(text: string): string {
  return text
    .replace(/\bfor %%(\w) in \(([^()]*)\) do \(?/gi, (matchedText, name: string, list: string) =>
      `for   ${name} in  ${list.replace(/[,\r\n]/g, ' ')};`.padEnd(matchedText.length),
    )
    .replace(/%%(\w)\b|%(\w+)%/g, (_, loop?: string, name?: string) =>
      loop === undefined ? `$${name} ` : `$${loop} `,
    );
}
