// Command render prints what Helm would apply: the chart in a folder, for a release, a namespace and
// the values on standard input. It validates the values against the chart's schema first, as Helm does.
package main

import (
	"fmt"
	"io"
	"os"
	"sort"
	"strings"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
)

func main() {
	if err := render(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func render(words []string) error {
	if len(words) != 3 {
		return fmt.Errorf("usage: render CHART RELEASE NAMESPACE < values.yaml")
	}
	chart, err := loader.Load(words[0])
	if err != nil {
		return err
	}
	given, err := io.ReadAll(os.Stdin)
	if err != nil {
		return err
	}
	values, err := chartutil.ReadValues(given)
	if err != nil {
		return err
	}
	release := chartutil.ReleaseOptions{Name: words[1], Namespace: words[2], Revision: 1, IsInstall: true}
	whole, err := chartutil.ToRenderValues(chart, values, release, chartutil.DefaultCapabilities)
	if err != nil {
		return err
	}
	files, err := engine.Render(chart, whole)
	if err != nil {
		return err
	}
	names := make([]string, 0, len(files))
	for name := range files {
		if strings.HasSuffix(name, ".yaml") {
			names = append(names, name)
		}
	}
	sort.Strings(names)
	for _, name := range names {
		if text := strings.TrimSpace(files[name]); text != "" {
			fmt.Printf("---\n%s\n", text)
		}
	}
	return nil
}
