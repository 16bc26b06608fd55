namespace GitOpsKafka.Tests.Integration;

/// <summary>Runs the tests of the alerting rules with promtool.</summary>
public sealed class AlertRuleTests
{
    [SkippableFact]
    public async Task Alerts_fire_as_their_tests_expect()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.PrometheusSkipReason is not null, dependencies.PrometheusSkipReason);
        var files = Directory.GetFiles(Path.Combine(Checkout.Root, "manifests", "monitoring"), "*.test.yaml");

        var run = await ToolRun.RunAsync(
            dependencies.Promtool!,
            ["test", "rules", .. files],
            CancellationToken.None,
            ToolRun.GoEnvironment
        );

        Assert.NotEmpty(files);
        Assert.True(run.ExitCode == 0, run.Output + run.Error);
    }
}
