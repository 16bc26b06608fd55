using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Checks that the generated pages are current. Set <c>UPDATE_GOLDEN=1</c> to regenerate them.</summary>
public sealed class ReferencePagesTests
{
    [Fact]
    public void Cli_page_is_current() => AssertCurrent("reference/cli.md", CliPage.Generate());

    [Fact]
    public async Task Configuration_page_is_current() =>
        AssertCurrent("reference/configuration.md", ConfigurationPage.Generate(await ProcessInventory.GetAsync()));

    [Fact]
    public void Chart_values_page_is_current() =>
        AssertCurrent("reference/chart-values.md", ChartValuesPage.Generate());

    [Fact]
    public void Chart_values_match_their_schema() =>
        Assert.Equal(
            ChartValuesPage.ReadSchemaKeys().Order(StringComparer.Ordinal),
            ChartValuesPage.ReadValues().Select(value => value.Key).Order(StringComparer.Ordinal)
        );

    [Fact]
    public void Rules_page_is_current() => AssertCurrent("reference/rules.md", RulesPage.Generate());

    [Fact]
    public void Events_page_is_current() => AssertCurrent("reference/events.md", EventsPage.Generate());

    [Fact]
    public async Task Metrics_page_is_current() =>
        AssertCurrent("reference/metrics.md", MetricsPage.Generate(await ProcessInventory.GetAsync()));

    [Fact]
    public void Annotations_page_is_current() => AssertCurrent("reference/annotations.md", AnnotationsPage.Generate());

    [Fact]
    public void Reasons_page_is_current() => AssertCurrent("reference/reasons.md", ReasonsPage.Generate());

    [Fact]
    public void Limits_page_is_current() =>
        AssertCurrent("limits.md", LimitsPage.WithCurrentValues(File.ReadAllText(PathOf("limits.md"))));

    [Fact]
    public void Table_of_permissions_is_current() =>
        AssertCurrent("security.md", PermissionTable.InsertInto(File.ReadAllText(PathOf("security.md"))));

    [Fact]
    public void Annotation_catalog_matches_the_code() =>
        AssertSameNames(AnnotationsPage.FindInCode(), AnnotationsPage.Names, nameof(AnnotationsPage));

    [Fact]
    public void Reason_catalog_matches_the_code() =>
        AssertSameNames(ReasonScanner.FindInCode(), ReasonsPage.Names, nameof(ReasonsPage));

    private static void AssertSameNames(HashSet<string> inCode, IEnumerable<string> inCatalog, string catalog)
    {
        var listed = inCatalog.ToHashSet(StringComparer.Ordinal);
        Assert.True(
            inCode.SetEquals(listed),
            $"Update {catalog}. Missing: [{string.Join(", ", inCode.Except(listed))}]. "
                + $"No longer in the code: [{string.Join(", ", listed.Except(inCode))}]."
        );
    }

    private static void AssertCurrent(string page, string text)
    {
        var file = PathOf(page);
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, text);
        }

        Assert.True(
            File.Exists(file) && File.ReadAllText(file) == text,
            $"docs/{page} is outdated; run the tests with UPDATE_GOLDEN=1 and review the diff"
        );
    }

    private static string PathOf(string page) => Path.Combine(Checkout.Root, "docs", page);
}
