/** Folders of small files for tests, made in the system's temporary directory and removed again. */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

/** Writes files by their paths, and the folders they lie in. */
function write(root: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
}

/** For `beforeEach` and `afterEach`. */
export class TestFolder {
  #root = '';

  get root(): string {
    return this.#root;
  }

  create(): void {
    this.#root = mkdtempSync(join(tmpdir(), 'eddy-lint-'));
  }

  remove(): void {
    rmSync(this.#root, { recursive: true, force: true });
  }

  write(files: Readonly<Record<string, string | Buffer>>): void {
    write(this.#root, files);
  }
}

/** An ordinary user without files, on the systems that have a root. */
const nobodyUid = 65_534;

/**
 * Does something while nobody may read what lies at the path. Root may read everything whatever its mode is,
 * and so is an ordinary user meanwhile.
 */
export async function whileUnreadable<T>(path: string, work: () => Promise<T>): Promise<T> {
  const isRoot = process.geteuid?.() === 0;
  chmodSync(dirname(path), 0o755);
  chmodSync(path, 0);
  if (isRoot) process.seteuid?.(nobodyUid);
  try {
    return await work();
  } finally {
    if (isRoot) process.seteuid?.(0);
    chmodSync(path, 0o700);
  }
}

/** A TypeScript program that produces to topics, one a line from line 3 on. */
export function producerSource(...topics: readonly string[]): string {
  const sends = topics.map((topic) => `await producer.send({ topic: '${topic}', messages: [] });\n`);
  return `import { Kafka } from 'kafkajs';\nconst producer = new Kafka({ brokers: [] }).producer();\n${sends.join('')}`;
}
