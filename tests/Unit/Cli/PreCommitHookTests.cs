using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests the hook that this repository provides for pre-commit.</summary>
public sealed class PreCommitHookTests
{
    private static readonly string[] HookLines = File.ReadAllLines(
        Path.Combine(Checkout.Root, ".pre-commit-hooks.yaml")
    );

    [Theory]
    [InlineData("orders.yaml", true)]
    [InlineData("platform/topics/orders.v1.yml", true)]
    [InlineData("platform/Orders.YAML", true)]
    [InlineData("platform/orders.json", true)]
    [InlineData(".pre-commit-config.yaml", false)]
    [InlineData(".github/workflows/checks.yaml", false)]
    [InlineData("platform/.draft.yaml", false)]
    [InlineData("README.md", false)]
    public void Hook_validates_the_files_that_the_reconciler_reads(string file, bool isValidated) =>
        Assert.Equal(isValidated, Regex.IsMatch(file, ReadField("files").Trim('\'')));

    [Fact]
    public async Task Hook_runs_a_valid_command()
    {
        using var harness = new CliHarness();
        harness.Write(
            "orders.yaml",
            "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\nmetadata: {name: orders, namespace: "
                + "streaming}\nspec: {clusterRef: {name: prod}, partitions: 6, replicationFactor: 3}\n"
        );

        var result = await harness.RunAsync([
            .. ReadField("entry").Split(' ')[1..],
            .. ReadField("args").Trim('[', ']').Split(", "),
            "orders.yaml",
        ]);

        Assert.Equal((0, "1 file, 1 resource, 0 errors, 0 warnings\n"), (result.Code, result.Error));
    }

    private static string ReadField(string name) =>
        HookLines.Single(line => line.StartsWith($"  {name}: ", StringComparison.Ordinal)).Split(": ", 2)[1];
}
