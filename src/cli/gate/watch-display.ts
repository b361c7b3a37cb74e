/** How a watch shows its progress: on a live screen, or as one line or JSON event for each change. */
import type { Rollout } from '../../maintenance/gate/watch/rollout.js';
import { eventsBetween, screenOf } from '../../maintenance/gate/watch/view.js';
import type { DisplayOptions } from '../../report/reporter.js';
import { line, paint } from '../../report/text/paint.js';
import { openScreen } from '../terminal/screen.js';
import { print, streamOf } from '../terminal/streams.js';
import { clearScreen, enterFullScreen, prepareInk } from '../terminal/terminal.js';
import type { Masked } from '../../model/masked.js';

export interface WatchDisplay {
  readonly show: (rollout: Masked<Rollout>, earlier: Masked<Rollout> | undefined) => void;
  readonly close: () => void;
}

export const eventDisplay = (isJson: boolean, { colour }: DisplayOptions): WatchDisplay => ({
  show(rollout, earlier) {
    for (const event of eventsBetween(earlier, rollout)) {
      const text = line(`${event.time.slice(11, 19)}  ${event.message}`, event.type === 'worse' ? 'error' : undefined);
      print(isJson ? `${JSON.stringify(event)}\n` : paint([text], colour));
    }
  },
  close() {},
});

/** The ages of faults are redrawn every second. */
export async function screenDisplay(wait: number, { colour }: DisplayOptions): Promise<WatchDisplay> {
  prepareInk();
  const { mountLines } = await import('../../review/mount.js');
  const stdout = streamOf('stdout');
  const screen = openScreen(stdout);
  const leave = enterFullScreen();
  const lines = await mountLines(screen.stdout, colour);
  let latest: Masked<Rollout> | undefined;
  function draw(): void {
    const size = { columns: Math.max(20, stdout.columns), rows: Math.max(6, stdout.rows) };
    lines.show(latest ? screenOf(latest, size, wait, Date.now()) : [line('Reading the cluster', 'bold')]);
  }
  function resized(): void {
    clearScreen();
    draw();
    screen.again();
  }
  const timer = setInterval(draw, 1000);
  stdout.on('resize', resized);
  draw();
  return {
    show(rollout) {
      latest = rollout;
      draw();
    },
    close() {
      clearInterval(timer);
      stdout.off('resize', resized);
      screen.pause();
      lines.close();
      leave();
    },
  };
}
