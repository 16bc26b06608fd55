namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>
/// Runs <c>import --from strimzi</c> on each sample. <c>UPDATE_GOLDEN=1</c> rewrites the golden files.
/// </summary>
public sealed class StrimziGoldenTests : IDisposable
{
    private readonly CliHarness _cli = new();

    public static TheoryData<string, string> Samples => StrimziSamples.WithTargets();

    [Theory]
    [MemberData(nameof(Samples))]
    public async Task Output_is_valid_has_no_secret_and_matches_the_golden_file(string sample, string target)
    {
        _cli.Write("strimzi.yaml", StrimziSamples.Read(sample));

        var import = await _cli.RunAsync("import", "out", "--from=strimzi", "-f", "strimzi.yaml", $"--target={target}");
        var validation = await _cli.RunAsync("validate", "out");

        Assert.Equal("", import.Error);
        var files = Directory
            .GetFiles(Path.Combine(_cli.Folder, "out"), "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(_cli.Folder, file).Replace('\\', '/'))
            .Order(StringComparer.Ordinal)
            .ToList();
        var text = import.Output + string.Concat(files.Select(file => $"\n# {file}\n{_cli.Read(file)}"));
        var golden = Path.Combine(StrimziSamples.Folder, "Golden", $"{sample}.{target}.txt");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            await File.WriteAllTextAsync(golden, text);
        Assert.All(files, file => Assert.EndsWith(".yaml", file, StringComparison.Ordinal));
        Assert.True(validation.Code == 0, validation.Output);
        Assert.DoesNotContain(StrimziSamples.Secret, text, StringComparison.Ordinal);
        Assert.Equal(await File.ReadAllTextAsync(golden), text);
    }

    public void Dispose() => _cli.Dispose();
}
