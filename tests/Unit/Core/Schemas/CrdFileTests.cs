using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Tests.Unit.Core.Schemas;

public sealed class CrdFileTests
{
    private static readonly Dictionary<string, string> GeneratedFiles = CrdFiles
        .All()
        .Concat(ChartFiles())
        .ToDictionary(file => file.Path, file => file.Text);

    public static TheoryData<string> Paths => [.. GeneratedFiles.Keys];

    public static TheoryData<string> Manifests =>
        [.. GeneratedFiles.Keys.Where(path => path.StartsWith("manifests/", StringComparison.Ordinal))];

    [Theory]
    [MemberData(nameof(Paths))]
    public void Committed_file_matches_the_generated_file(string path)
    {
        var file = Path.Combine(RepositoryRoot(), path);
        var text = GeneratedFiles[path];
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, text);
        }

        Assert.Equal(
            text,
            File.Exists(file) ? File.ReadAllText(file) : "(the file is missing; run the tests with UPDATE_GOLDEN=1)"
        );
    }

    /// <summary>
    /// A client-side apply copies the object into an annotation as compact JSON. Annotations are limited to 256 KiB.
    /// </summary>
    [Theory]
    [MemberData(nameof(Manifests))]
    public void Manifest_is_small_enough_to_be_applied(string path)
    {
        var tree = YamlTree.Read(path, Encoding.UTF8.GetBytes(GeneratedFiles[path]));

        var size = tree.Documents.Sum(document =>
        {
            using var writer = new Utf8JsonWriter(Stream.Null);
            document.WriteTo(writer);
            return writer.BytesCommitted + writer.BytesPending;
        });

        Assert.Empty(tree.Errors);
        Assert.InRange(size, 1_000, 200_000);
    }

    [Theory]
    [InlineData("removal:")]
    [InlineData("manifestHash:")]
    public void Every_kind_declares_the_status_fields_of_a_block(string field) =>
        Assert.All(
            GeneratedFiles.Where(file =>
                file.Key.StartsWith("manifests/crds/gitopskafka.io_", StringComparison.Ordinal)
            ),
            file => Assert.True(file.Value.Contains(field, StringComparison.Ordinal), file.Key)
        );

    [Fact]
    public void Repository_has_no_stale_generated_files()
    {
        var locations = new (string Folder, string Pattern)[]
        {
            ("manifests/crds", "*.yaml"),
            ("manifests/install", "policies.yaml"),
            ("manifests/chart/files", "*.yaml"),
            ("manifests/chart/files/crds", "*.yaml"),
            ("manifests/chart/files/dashboards", "*.json"),
            ("docs/spec", "*.md"),
            ("docs/spec", "*.json"),
        };
        var files = locations.SelectMany(location =>
            Directory
                .GetFiles(Path.Combine(RepositoryRoot(), location.Folder), location.Pattern)
                .Select(file => $"{location.Folder}/{Path.GetFileName(file)}")
        );

        Assert.Equal(GeneratedFiles.Keys.Order(), files.Order());
    }

    /// <summary>Returns the chart's copies of the generated files, because Helm reads only the chart's folder.</summary>
    private static IEnumerable<(string Path, string Text)> ChartFiles()
    {
        foreach (var (path, text) in CrdFiles.All())
        {
            if (path.StartsWith("manifests/crds/", StringComparison.Ordinal))
                yield return ($"manifests/chart/files/crds/{Path.GetFileName(path)}", text);
            else if (path == "manifests/install/policies.yaml")
                yield return ("manifests/chart/files/policies.yaml", text);
        }

        var dashboards = Path.Combine(RepositoryRoot(), "manifests", "monitoring", "dashboards");
        foreach (var file in Directory.GetFiles(dashboards, "*.json"))
            yield return ($"manifests/chart/files/dashboards/{Path.GetFileName(file)}", File.ReadAllText(file));

        var alerts = File.ReadAllText(Path.Combine(RepositoryRoot(), "manifests", "monitoring", "rules.yaml"));
        yield return (
            "manifests/chart/files/alerts.yaml",
            "# Generated from manifests/monitoring/rules.yaml. Do not edit.\n" + alerts
        );
    }

    private static string RepositoryRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "GitOpsKafka.sln")))
            folder = folder.Parent ?? throw new InvalidOperationException("The tests must run inside the repository.");
        return folder.FullName;
    }
}
