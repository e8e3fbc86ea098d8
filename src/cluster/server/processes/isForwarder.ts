/** Recognizes the programs that carry the connections of other programs, and are therefore not services. */
import { getExecutableName } from './findProgram.ts';
import type { ProcessLaunch } from './processSource.ts';

const forwarderNames: readonly RegExp[] = [
  // Tunnels and proxies
  /^(ssh|sshd(-session)?|plink|putty|socat\d*|nc(\.\w+)?|ncat|netcat|busybox|stunnel\d*|ngrok|cloudflared)$/,
  /^(haproxy|nginx|envoy|toxiproxy.*|kubectl|telepresence|tailscaled|systemd-socket-proxyd|svchost)$/,
  // Container engines and virtual machines
  /^(docker(d|-proxy)?|com\.docker\..+|vpnkit|rootless(kit|port)|slirp4netns|pas(ta|st)(\.avx2)?|gvproxy)$/,
  /^(limactl|orbstack.*|qemu-system-.+|vboxheadless|wsl(relay|host)|host-switch)$/,
  // The port forwarding of VS Code
  /^code(-insiders|-tunnel| helper.*)?$/,
];
const editorServer = /(^|\/)out\/(server-main|bootstrap-fork|node\/entry)\.js$/;

export function isForwarder(launch: ProcessLaunch, program: string | undefined): boolean {
  const name = getExecutableName(launch);
  return forwarderNames.some((pattern) => pattern.test(name)) || editorServer.test(program ?? '');
}
