# Publishes the page. ci.yml calls this workflow after the tests have passed on main.
# In the repository's settings, set Pages > Source to "GitHub Actions" first.
name: Pages

on:
  workflow_call:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Install the dependencies and build the page
        run: npm ci
      - name: Add the embedding model and its licence
        run: npm run model -- --dir dist/model
      - name: Leave out the command line and the library
        run: rm -r dist/node
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
