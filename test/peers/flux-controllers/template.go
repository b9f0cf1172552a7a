package main

import (
	"fmt"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/loader"
	"helm.sh/helm/v4/pkg/engine"
)

// template prints a chart as the Helm inside of Flux loads it, checks its values and renders it.
func template(name, folder, namespace, valuesFile string) error {
	chart, err := loader.Load(folder)
	if err != nil {
		return err
	}
	given, err := common.ReadValuesFile(valuesFile)
	if err != nil {
		return err
	}
	release := common.ReleaseOptions{Name: name, Namespace: namespace, IsInstall: true}
	values, err := util.ToRenderValues(chart, given, release, nil)
	if err != nil {
		return err
	}
	files, err := engine.Engine{Strict: true}.Render(chart, values)
	for _, text := range files {
		fmt.Printf("---\n%s", text)
	}
	return err
}
