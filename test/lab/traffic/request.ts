import { connect } from 'node:net';

const TIMEOUT_MS = 2000;

/** One HTTP request on a new connection, without a retry. `detail` is the body of a success, or the cause of a failure. */
export const request = (host: string, port: number, localPort?: number) =>
  new Promise<{ ok: boolean; detail: string }>((resolve) => {
    const socket = connect({ host, port, localPort });
    const timer = setTimeout(() => end(false, 'timeout'), TIMEOUT_MS);
    function end(ok: boolean, detail: string) {
      clearTimeout(timer);
      socket.destroy();
      resolve({ ok, detail });
    }
    let text = '';
    socket.setEncoding('utf8').on('data', (more: string) => (text += more));
    socket.on('error', (error: NodeJS.ErrnoException) => end(false, error.code ?? error.message));
    socket.on('end', () => {
      const body = /^HTTP\/1\.\d 200 .*?\r\n\r\n(.+)/s.exec(text)?.[1];
      end(body !== undefined, body?.trim() ?? (text.split('\r\n')[0] || 'closed'));
    });
    socket.write('GET / HTTP/1.0\r\n\r\n');
  });
