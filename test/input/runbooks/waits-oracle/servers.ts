/** Loopback ports on which the health endpoints of an API server and of etcd are healthy, fail, or refuse connections. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';

/** https://kubernetes.io/docs/reference/using-api/health-checks/ */
const ANSWERS = {
  healthy: { '/readyz': [200, 'ok'], '/health': [200, '{"health":"true","reason":""}'] },
  failing: {
    '/readyz': [500, '[+]ping ok\n[+]log ok\n[-]etcd failed: reason withheld\nreadyz check failed\n'],
    '/health': [503, '{"health":"false","reason":"RAFT NO LEADER"}\n'],
  },
};

async function listen(answers) {
  const server = createServer((request, response) => {
    const [status, body] = answers[request.url] ?? [404, ''];
    response.writeHead(status, { 'Content-Type': 'text/plain' }).end(body);
  });
  server.headersTimeout = 0;
  server.requestTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

export async function startServers() {
  const healthy = await listen(ANSWERS.healthy);
  const failing = await listen(ANSWERS.failing);
  // The local port of a connection is reserved, and nothing listens on it.
  const connection = connect({ port: healthy.address().port, host: '127.0.0.1', localAddress: '127.0.0.1' });
  await once(connection, 'connect');
  return {
    ports: { PORT_healthy: healthy.address().port, PORT_failing: failing.address().port, PORT_refused: connection.localPort },
    stop: () => {
      connection.destroy();
      healthy.close();
      failing.close();
    },
  };
}
