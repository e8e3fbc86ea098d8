/**
 * Runs in the same extension host as any version of Eddy. It counts Eddy's requests and records CPU profiles.
 * A measurement lasts for one connection to `probe.sock`, beside the workspace folder.
 */
const { writeFileSync } = require('node:fs');
const { Session } = require('node:inspector/promises');
const { createServer, Socket } = require('node:net');
const { join } = require('node:path');
const { json } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { Worker } = require('node:worker_threads');
const vscode = require('vscode');

const sizeFieldBytes = 4;
const counts = { requestCount: 0, threadMessageCount: 0 };
let brokerThread;

exports.activate = ({ subscriptions }) => {
  countRequests(vscode.workspace.getConfiguration('eddy.cluster').get('port'));
  countThreadMessages();
  const server = createServer({ allowHalfOpen: true }, async (socket) => {
    const result = await json(socket.iterator({ destroyOnReturn: false }))
      .then(measure)
      .catch((error) => ({ error: String(error) }));
    socket.end(JSON.stringify(result));
  });
  server.listen(join(vscode.workspace.workspaceFolders[0].uri.fsPath, '..', 'probe.sock'));
  subscriptions.push({ dispose: () => server.close() });
};

async function measure({ durationMs, profilePrefix }) {
  const stopProfiles = profilePrefix && (await startProfiles(profilePrefix));
  Object.assign(counts, { requestCount: 0, threadMessageCount: 0 });
  await sleep(durationMs);
  const result = { ...counts, processId: process.pid };
  await stopProfiles?.();
  return result;
}

/** Eddy writes a request in several parts. The first one starts with the request's size. */
function countRequests(firstPort) {
  const ports = [firstPort, firstPort + 1, firstPort + 2];
  const remainingBytes = new WeakMap();
  const { write } = Socket.prototype;
  Socket.prototype.write = function (part, ...rest) {
    if (ports.includes(this.remotePort) && part.length > 0) {
      let remaining = remainingBytes.get(this) ?? 0;
      if (remaining === 0) {
        counts.requestCount++;
        remaining = sizeFieldBytes + new DataView(part.buffer, part.byteOffset).getInt32(0);
      }
      remainingBytes.set(this, remaining - part.length);
    }
    return write.call(this, part, ...rest);
  };
}

function countThreadMessages() {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (...values) {
    if (this.threadName === 'eddy-cluster') {
      brokerThread = this;
      counts.threadMessageCount++;
    }
    return postMessage.apply(this, values);
  };
}

/** Returns a function that writes the profiles. */
async function startProfiles(prefix) {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.start');
  const brokerProfile = await brokerThread.startCpuProfile();
  return async () => {
    const { profile } = await session.post('Profiler.stop');
    session.disconnect();
    writeFileSync(`${prefix}-main.cpuprofile`, JSON.stringify(profile));
    writeFileSync(`${prefix}-brokers.cpuprofile`, await brokerProfile.stop());
  };
}
