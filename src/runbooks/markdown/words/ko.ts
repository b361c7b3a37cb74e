/** Korean. `languages.ts` explains the notation. */
export const ko = `one at a time: 한 대씩, 하나씩, 순차적으로; control plane: 컨트롤 플레인; master: 마스터; worker: 워커; node: 노드; machine: 서버
  each: 각; all: 모든; other: 나머지; first: 첫 번째; the: 을, 를, 한다, 합니다, 하세요
  upgrade: 업그레이드; rollback: 롤백, 트러블슈팅, 문제 해결; reboot: 재부팅; restarting: 재부팅, 재시작; draining: 드레인`;
