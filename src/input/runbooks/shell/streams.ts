/** What file descriptors refer to. Duplicated descriptors and child processes share a stream, and so the position in its input. */
import type { State } from './state.js';

/** Compared by identity. A stream without either field is a pipe that collects output. */
export interface Stream {
  /** The whole text of a stream that is open for reading. */
  readonly text?: string;
  /** The file that the stream reads or writes. */
  readonly path?: string;
}

/** The text that is left to read from a descriptor. Undefined for the terminal. */
export function inputOf({ descriptors, buffers }: State, descriptor = 0): string | undefined {
  const stream = descriptors.get(descriptor);
  return stream?.text === undefined ? undefined : (buffers.get(stream) ?? stream.text);
}

/** Sets the text that is left to read from a descriptor. */
export function leaveInput(state: State, text: string, descriptor = 0): void {
  const stream = state.descriptors.get(descriptor);
  if (stream?.text !== undefined) state.buffers = new Map(state.buffers).set(stream, text);
}

/** The overrides that give a command its own standard input. */
export const withInput = ({ descriptors }: Pick<State, 'descriptors'>, text: string | undefined): Pick<State, 'descriptors'> => ({
  descriptors: new Map(descriptors).set(0, text === undefined ? undefined : { text }),
});

/** The overrides that collect the standard output of a child process in its `stdout`. */
export function withPipe({ descriptors }: Pick<State, 'descriptors'>): Pick<State, 'descriptors' | 'pipe'> {
  const pipe = {};
  return { pipe, descriptors: new Map(descriptors).set(1, pipe) };
}

/** Appends text to a file or pipe. Text for any other stream is discarded. */
export function write(state: State, stream: Stream | undefined, text: string): void {
  if (!stream || stream.text !== undefined) return;
  if (stream === state.pipe) state.stdout += text;
  else if (stream.path !== undefined) {
    state.session.context.spend(state.at, state.written.size / 10);
    state.written = new Map(state.written).set(stream.path, (state.written.get(stream.path) ?? '') + text);
  } else state.buffers = new Map(state.buffers).set(stream, (state.buffers.get(stream) ?? '') + text);
}

/** The text in the file that standard output is redirected to, or else `stdout`. */
export function outputOf({ descriptors, written, stdout }: State): string | undefined {
  const path = descriptors.get(1)?.path;
  return path === undefined ? stdout : written.get(path);
}

/** Takes over what a child process has read from the streams of its parent, and written to the parent's pipes. */
export function mergeStreams(state: State, child: State): void {
  if (child.buffers === state.buffers) return;
  for (const stream of new Set(state.descriptors.values())) {
    const text = stream && child.buffers.get(stream);
    if (text === undefined) continue;
    if (stream === state.pipe) state.stdout += text;
    else state.buffers = new Map(state.buffers).set(stream!, text);
  }
}
