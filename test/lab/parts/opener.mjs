/** The lab's crowd: holds connections open, and opens new ones when told to; tells by whom each was answered. Ends itself after 60 s, whatever happens. */
import { connect } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

const [address, port, held, fresh, limit] = process.argv.slice(2);
setTimeout(() => process.exit(3), 60_000).unref();

/** The name that the server answers with, or nothing if the connection closes or times out. */
const open = () =>
  new Promise((answered) => {
    const socket = connect(Number(port), address, () => socket.write('?'));
    const end = (name) => {
      clearTimeout(timer);
      answered(name);
    };
    const timer = setTimeout(() => end(''), Number(limit));
    socket.on('error', () => end(''));
    socket.on('end', () => end(''));
    socket.once('data', (data) => end(String(data)));
  });

for (let at = 0; at < Number(held); at++) await open();
process.stdout.write('held\n');
await new Promise((told) => process.stdin.once('data', told));
const answers = [];
for (let at = 0; at < Number(fresh); at++) {
  answers.push(open());
  await pause(50);
}
process.stdout.write(`${JSON.stringify(await Promise.all(answers))}\n`);
process.exit(0);
