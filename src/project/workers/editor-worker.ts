/** A worker thread of the language server. It gets a request only after it has answered the previous one. */
import { parentPort } from 'node:worker_threads';
import '../../plugins/registry/all.js';
import { createChecker } from '../editor/checker.js';
import type { CheckRequest } from '../editor/request.js';

const check = createChecker();

parentPort!.on('message', (request: CheckRequest) => void check(request).then((result) => parentPort!.postMessage(result)));
