/** Identifies this machine, so that a client can check whether a cluster's loopback addresses are its own. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, readlinkSync } from 'node:fs';
import { hostname, platform } from 'node:os';

/** The platform is included because Windows and WSL have the same host name. */
export function getMachineName(): string {
  return `${hostname()} (${platform()})`;
}

/**
 * Returns an ID that survives a change of the host name. It changes at a reboot, which ends every cluster.
 * Returns undefined if the system has none. Windows needs none, because it changes its name only at a reboot.
 */
export function readMachineId(): string | undefined {
  try {
    const id = readBootId();
    return id ? createHash('sha256').update(id).digest('hex').slice(0, 32) : undefined;
  } catch {
    // The name still identifies the machine.
    return undefined;
  }
}

function readBootId(): string | undefined {
  if (process.platform === 'darwin')
    return execFileSync('/usr/sbin/sysctl', ['-n', 'kern.bootsessionuuid'], { stdio: 'pipe' })
      .toString()
      .trim();
  if (process.platform !== 'linux') return undefined;
  // A container shares the boot ID of its host, but has its own loopback interface.
  return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8') + readlinkSync('/proc/self/ns/net');
}
