using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>Compares ranges with semverCompare of Helm, which uses the same library as Flux and Argo CD.</summary>
public sealed class TagRangeTests
{
    private const string Operators = ";=;!=;>;>= ;=>;<;<=;=<;~;~>;^";
    private const string Bounds = "0;0.0;0.0.3;0.2;0.2.3;1;1.x;1.2;1.2.*;v1.2.3;1.2.3-rc.2;1.2.3+7";
    private const string Others = "*;*-0;1.x-0;1.2 - 1.3;>=1.2, <2;>1.0.0 <2 !=1.2.3;0.x || ^2;>=1.0.0-0 <2.0.0";
    private const string Tags =
        "0.0.3 0.0.4 0.2.3 0.2.9 0.3.0 1.0.0 1.2.0 1.2.3-rc.1 1.2.3-rc.10 v1.2.3 1.2.3+8 1.2.4 1.3.0-rc.1 1.3.5 2.0.0";

    [SkippableFact]
    public async Task Range_contains_the_same_versions_as_in_Helm()
    {
        Skip.If(TestDependencies.Current.Helm is null, TestDependencies.Current.RenderToolsSkipReason);
        var simple = Operators.Split(';').SelectMany(prefix => Bounds.Split(';').Select(bound => prefix + bound));
        var cases = simple
            .Concat(Others.Split(';'))
            .SelectMany(range => Tags.Split(' ').Select(tag => (Range: range, Tag: tag)))
            .ToList();
        var calls = cases.Select(entry => $$$"""{{ semverCompare "{{{entry.Range}}}" "{{{entry.Tag}}}" }}""");
        using var chart = new TemporaryFolder();
        chart.File("Chart.yaml", "{apiVersion: v2, name: ranges, version: 1.0.0}");
        chart.Folder("templates");
        chart.File("templates/results.yaml", $"results: {string.Join(' ', calls)}");

        var helm = await ToolRun.RunAsync(TestDependencies.Current.Helm!, ["template", chart.Path], default);

        var results = helm.EnsureSuccess().Output.Split("results: ")[1].Trim().Split(' ');
        Assert.Equal(
            cases.Where((_, index) => results[index] == "true"),
            cases.Where(entry => TagRange.TryParse(entry.Range)!.Contains(entry.Tag))
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("latest")]
    [InlineData("1.x ||")]
    [InlineData(">=1.0.0,")]
    [InlineData("1.2.3.4")]
    [InlineData("1.2.3-rc..1")]
    public void Malformed_range_is_rejected(string range) => Assert.Null(TagRange.TryParse(range));
}
