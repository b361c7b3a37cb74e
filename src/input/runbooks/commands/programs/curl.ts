/** curl(1) of 7.88 and wget(1) of 1.21 */
import type { Footprint } from '../../../../model/footprint.js';
import { registered } from '../../../../model/registry.js';
import { isRecord, jsonOrUndefined } from '../../../../model/values.js';
import { baseName } from '../../../../source/paths.js';
import { lookUpFootprint } from '../../footprints/table.js';
import { type Arguments, parseArguments } from '../flags.js';
import { requestOf } from '../http-requests.js';
import { distributionDownload } from '../installers.js';
import { type Program, type Reading, onlyTouching, touching } from '../program.js';
import { isFile } from './files.js';
import { readingOfStatement } from './power.js';

const CURL_FLAGS = `X|request= d|data-raw|data-binary|data-ascii|data-urlencode|json|F|form|data= T|upload-file= G|get I|head url= o|output=
  O|remote-name output-dir= D|dump-header|c|cookie-jar|trace|trace-ascii|stderr= s|silent S|show-error f|fail fail-with-body fail-early
  L|location k|insecure v|verbose i|include g|globoff n|netrc N|no-buffer q #|progress-bar no-progress-meter 4|ipv4 6|ipv6 compressed
  create-dirs http1.0 http1.1 http2 tlsv1.2 tlsv1.3 basic digest negotiate retry-all-errors retry-connrefused no-keepalive H|header= u|user=
  A|user-agent= e|referer= b|cookie= w|write-out= m|max-time= connect-timeout= retry= retry-delay= retry-max-time= max-redirs= limit-rate=
  cacert= capath= E|cert= key= cert-type= netrc-file= oauth2-bearer= resolve= connect-to= interface= unix-socket= x|proxy= noproxy= proto=
  r|range= C|continue-at= z|time-cond=`;
const WGET_FLAGS = `O|output-document= P|directory-prefix= o|a|append-output|output-file= spider method= post-data|body-data|post-file|data=
  q|quiet v|verbose no-verbose S|server-response c|continue N|timestamping show-progress progress= https-only no-check-certificate 4 6
  T|timeout= t|tries= waitretry= retry-connrefused header= user= password= U|user-agent= ca-certificate=`;

const savedAs = (folder: string | undefined, name: string): string =>
  folder === undefined ? name : `${folder.replace(/\/$/, '')}/${name}`;

const fileNameIn = (url: string): string => baseName(url.replace(/^(?:\w+:\/\/)?[\w.:@-]+/, ''));

function transfer(args: Arguments, method: string, body: string, files: readonly string[]): Reading {
  const calls = [...args.operands, ...args.all('url')].map((url) => requestOf(method, url, body));
  const writes = files.filter(isFile);
  const isQuery = calls.every((request) => request === 'query') && args.unknown.length === 0;
  // The words of the URL say nothing about a download, unless the file is deployed by being saved.
  const isPlainDownload = isQuery && !writes.some((file) => /^\/(?:etc|var\/lib)\//.test(file));
  const footprint: Footprint = { writes, calls, ...(calls.includes('unknown') && { isUnknown: true }) };
  return {
    ...(isPlainDownload ? onlyTouching(footprint, args) : touching(footprint, args)),
    ...(writes.length === 0 && !calls.includes('unknown') && { immediate: true }),
  };
}

function curlMethod({ has, value }: Arguments): string {
  if (has('upload-file')) return 'PUT';
  return value('request') ?? (has('data') && !has('get') ? 'POST' : 'GET');
}

/** The action `ComputerSystem.Reset` of Redfish, which is what `redfishtool Systems reset` sends. */
function redfishReset(args: Arguments, body: string, files: readonly string[]): Reading | undefined {
  const [url = '', ...others] = [...args.operands, ...args.all('url')];
  const isReset = /\/redfish\/v1\/Systems\/[^/]+\/Actions\/ComputerSystem\.Reset\/?$/.test(url) && curlMethod(args) === 'POST';
  const isRedirected = args.has('resolve', 'connect-to', 'unix-socket');
  if (!isReset || isRedirected || others.length > 0 || files.some(isFile)) return undefined;
  const request = jsonOrUndefined(body);
  const type = isRecord(request) ? String(request['ResetType']) : '';
  const statement = lookUpFootprint('redfishtool', ['-r', url, 'Systems', 'reset', type])?.statement;
  return statement && readingOfStatement({ ...statement, unknownFlags: args.unknown });
}

export const curl: Program = (words, { input }) => {
  const args = parseArguments(words, CURL_FLAGS);
  const { has, all, value, operands } = args;
  const names = [...all('output').filter(isFile), ...(has('remote-name') ? [...operands, ...all('url')].map(baseName) : [])];
  const files = [...names.map((name) => savedAs(value('output-dir'), name)), ...all('stderr')];
  const body = value('data') === '@-' ? (input ?? '') : all('data').join('&');
  const waits = words.some((word) => registered('addons').some(({ waitingUrl }) => waitingUrl?.test(word)));
  const reading = redfishReset(args, body, files) ?? transfer(args, curlMethod(args), body, files);
  const installer = distributionDownload(words);
  return installer ? { footprint: reading.footprint!, ...installer } : { ...reading, waits };
};

export const wget: Program = (words) => {
  const args = parseArguments(
    words.filter((word) => word !== '-nv' && word !== '-nc'),
    WGET_FLAGS,
  );
  const { has, all, value, operands } = args;
  const named = has('spider') ? [] : operands.map((url) => savedAs(value('directory-prefix'), fileNameIn(url) || 'index.html'));
  const files = [...(has('output-document') ? all('output-document') : named), ...all('output-file')];
  const reading = transfer(args, value('method') ?? (has('data') ? 'POST' : 'GET'), value('data') ?? '', files);
  const installer = distributionDownload(words);
  return installer ? { footprint: reading.footprint!, ...installer } : reading;
};
