careful: secrets-encryption-at-rest/careful.sh
mistakes:
  - name: no wait in the second pass
    kind: no-wait
    find: |2
        wait_for_apiserver "$node" write
    replace: ""
    lines: [68-69]
