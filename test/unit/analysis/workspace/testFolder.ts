/** Helpers for tests that need files in a temporary folder. */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

/** Writes files by relative path, and creates their parent folders. */
function write(root: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
}

/** A temporary folder. Call `create` in `beforeEach` and `remove` in `afterEach`. */
export class TestFolder {
  #root = '';

  get root(): string {
    return this.#root;
  }

  create(): void {
    // A folder name of up to three words can become the service of a suggested name. The prefix has four,
    // so that no suggestion depends on the random suffix.
    this.#root = mkdtempSync(join(tmpdir(), 'eddy-lint-scratch-folder-'));
  }

  remove(): void {
    rmSync(this.#root, { recursive: true, force: true });
  }

  write(files: Readonly<Record<string, string | Buffer>>): void {
    write(this.#root, files);
  }
}

/** The ID of the unprivileged user `nobody`. */
const unprivilegedUid = 65_534;

/**
 * Runs `work` while the path is unreadable. Root ignores file modes, so a root process switches to an
 * unprivileged user for that time.
 */
export async function whileUnreadable<T>(path: string, work: () => Promise<T>): Promise<T> {
  const isRoot = process.geteuid?.() === 0;
  chmodSync(dirname(path), 0o755);
  chmodSync(path, 0);
  if (isRoot) process.seteuid?.(unprivilegedUid);
  try {
    return await work();
  } finally {
    if (isRoot) process.seteuid?.(0);
    chmodSync(path, 0o700);
  }
}

/** Returns a TypeScript program that produces to the topics, one per line, starting at line 3. */
export function producerSource(...topics: readonly string[]): string {
  const sends = topics.map((topic) => `await producer.send({ topic: '${topic}', messages: [] });\n`);
  return `import { Kafka } from 'kafkajs';\nconst producer = new Kafka({ brokers: [] }).producer();\n${sends.join('')}`;
}
