import type { Cause } from '../../../model/timeline.js';

/** The state of one pod IP. The `...Order` fields are sequence numbers; 0 means "not in that state". */
interface Entry {
  /** Other tables may share the entry, and copy it before they change it. */
  readonly table: PodAddresses;
  readonly address: string;
  /** Pods that respond at this address. */
  responding: number;
  /** Pods at this address that are Ready and not terminating. */
  healthy: number;
  /** Its pod went down with the node, and the API still reports it as Ready. */
  stale: boolean;
  listedOrder: number;
  droppedOrder: number;
  lostOrder: number;
  causes: readonly Cause[];
}

const NO_CAUSES: readonly Cause[] = [];

/** Which pod IPs of a workload are endpoints, and which respond. Updates take constant time, since a DaemonSet can be large. */
export class PodAddresses {
  #entries = new Map<string, Entry>();
  #sequence = 0;
  #listed: readonly string[] | undefined;
  listedCount = 0;
  respondingCount = 0;
  /** Endpoints at which no pod responds. */
  deadCount = 0;
  staleCount = 0;

  /** A table that starts with the same state. This table must not change afterwards. */
  fork(): PodAddresses {
    const copy = Object.assign(new PodAddresses(), this);
    copy.#entries = new Map(this.#entries);
    copy.#sequence = this.#sequence;
    return copy;
  }

  #entry(address: string): Entry {
    const known = this.#entries.get(address);
    if (known?.table === this) return known;
    const {
      responding = 0,
      healthy = 0,
      listedOrder = 0,
      droppedOrder = 0,
      lostOrder = 0,
      stale = false,
      causes = NO_CAUSES,
    } = known ?? {};
    const entry = { table: this, address, responding, healthy, stale, listedOrder, droppedOrder, lostOrder, causes };
    this.#entries.set(address, entry);
    return entry;
  }

  #inOrder(order: (entry: Entry) => number): Entry[] {
    return [...this.#entries.values()].filter((entry) => order(entry) > 0).sort((a, b) => order(a) - order(b));
  }

  #setStale(entry: Entry, stale: boolean): void {
    this.staleCount += Number(stale) - Number(entry.stale);
    entry.stale = stale;
  }

  /** Adds to, or subtracts from, the pods at an address. */
  count(address: string, responding: number, healthy: number): void {
    const entry = this.#entry(address);
    const change = Math.sign(entry.responding + responding) - Math.sign(entry.responding);
    entry.responding += responding;
    entry.healthy += healthy;
    this.respondingCount += change;
    if (entry.listedOrder > 0) this.deadCount -= change;
  }

  list(address: string): void {
    const entry = this.#entry(address);
    this.#setStale(entry, false);
    if (entry.listedOrder > 0) return;
    entry.listedOrder = ++this.#sequence;
    entry.droppedOrder = 0;
    this.listedCount++;
    if (entry.responding === 0) this.deadCount++;
    this.#listed = undefined;
  }

  unlist(address: string): void {
    const entry = this.#entry(address);
    if (entry.listedOrder === 0) return;
    this.#setStale(entry, false);
    entry.listedOrder = 0;
    entry.droppedOrder = ++this.#sequence;
    this.listedCount--;
    if (entry.responding === 0) this.deadCount--;
    this.#listed = undefined;
  }

  /** Records why an address stops responding; `unnoticed`: the API has not been informed. */
  lose(address: string, causes: readonly Cause[], unnoticed: boolean): void {
    const entry = this.#entry(address);
    entry.causes = causes;
    entry.lostOrder ||= ++this.#sequence;
    if (unnoticed && entry.listedOrder > 0) this.#setStale(entry, true);
  }

  /** The same array until the endpoints change. */
  listed(): readonly string[] {
    return (this.#listed ??= this.#inOrder(({ listedOrder }) => listedOrder).map(({ address }) => address));
  }

  responds(address: string): boolean {
    return (this.#entries.get(address)?.responding ?? 0) > 0;
  }

  isHealthy(address: string): boolean {
    return (this.#entries.get(address)?.healthy ?? 0) > 0;
  }

  isDropped(address: string): boolean {
    return (this.#entries.get(address)?.droppedOrder ?? 0) > 0;
  }

  causesOf(address: string): readonly Cause[] {
    return this.#entries.get(address)?.causes ?? NO_CAUSES;
  }

  /** Why former endpoints were removed. */
  dropCauses(): readonly Cause[] {
    return this.#inOrder(({ droppedOrder }) => droppedOrder).flatMap(({ causes }) => causes);
  }

  /** Why addresses no longer respond. */
  lossCauses(): readonly Cause[] {
    return this.#inOrder(({ responding, lostOrder }) => (responding > 0 ? 0 : lostOrder)).flatMap(({ causes }) => causes);
  }
}
