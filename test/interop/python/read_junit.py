"""Prints as JSON what junitparser reads in a file with one suite."""

import json
import sys

from junitparser import JUnitXml

(suite,) = JUnitXml.fromfile(sys.argv[1])
totals = [suite.tests, suite.failures, suite.errors, suite.skipped]
cases = {case.name: [type(result).__name__ for result in case.result] for case in suite}
texts = [result.text for case in suite for result in case.result]
print(json.dumps({"totals": totals, "cases": cases, "texts": texts}))
