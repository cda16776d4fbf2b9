name: Embedding model
description: Restores the embedding model from the cache, or downloads and caches it. Only a complete model is cached.

inputs:
  download:
    description: With "false", only restores the cache. Otherwise `npm ci` must have run.
    default: "true"
  token:
    description: An optional access token for the hub, whose rate limit hosted runners would otherwise share.
    default: ""

outputs:
  ready:
    description: Is "true" if the download step has left a complete model.
    value: ${{ steps.download.outputs.ready }}

runs:
  using: composite
  steps:
    - id: cache
      uses: actions/cache/restore@v5
      with:
        path: ~/.cache/replicascope
        key: model-${{ hashFiles('src/host/texts/modelFiles.ts', 'src/cli/model/modelLicense.ts') }}
    - id: download
      if: inputs.download == 'true'
      shell: bash
      env:
        HF_TOKEN: ${{ inputs.token }}
      # Exit code 3 means that the hub is unavailable, which is the only excuse for going on without the model.
      run: |
        if npm run -s model; then
          echo "ready=true" >> "$GITHUB_OUTPUT"
        else
          test "$?" -eq 3
          echo "::warning::The model hub is unavailable, so this job has no embedding model."
        fi
    - if: steps.download.outputs.ready == 'true' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        path: ~/.cache/replicascope
        key: ${{ steps.cache.outputs.cache-primary-key }}
