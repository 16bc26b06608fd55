using System.Text.RegularExpressions;
using YamlDotNet.Serialization;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class InitCommandTests : IDisposable
{
    private readonly CliHarness _cli = new();

    public void Dispose() => _cli.Dispose();

    [Theory]
    [InlineData("github", "streaming")]
    [InlineData("gitlab", "no")]
    [InlineData("none", "123")]
    public async Task Starter_repository_is_valid_without_warnings(string ci, string @namespace)
    {
        var init = await _cli.RunAsync("init", "new/platform", "--ci", ci, "-n", @namespace);
        var validate = await _cli.RunAsync("validate", "new/platform", "--strict");
        var plan = await _cli.RunAsync("plan", "new/platform", "--source", "platform", "-o", "name");

        Assert.Equal(0, init.Code);
        Assert.True(validate.Code == 0, validate.Output + validate.Error);
        Assert.Equal(3, plan.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
        Assert.All(Directory.GetFiles(_cli.Folder, "*", SearchOption.AllDirectories), file =>
            Assert.DoesNotMatch("__[A-Z]+__", File.ReadAllText(file))
        );
    }

    [Theory]
    [InlineData("github", ".github/workflows/gitopskafka.yaml")]
    [InlineData("gitlab", ".gitlab-ci.yml")]
    public async Task Pipeline_validates_and_plans(string ci, string path)
    {
        await _cli.RunAsync("init", "--ci", ci, "--source", "payments/team");

        var pipeline = _cli.Read(path);
        Assert.NotEmpty(new Deserializer().Deserialize<Dictionary<string, object>>(pipeline));
        Assert.Contains("gitopskafka validate .", pipeline, StringComparison.Ordinal);
        Assert.Contains("gitopskafka plan . --source payments/team", pipeline, StringComparison.Ordinal);
        Assert.Contains("--base=origin/", pipeline, StringComparison.Ordinal);
        Assert.DoesNotContain("plan . --source", _cli.Read("README.md"), StringComparison.Ordinal);
        Assert.Contains(path, _cli.Read("README.md"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_manifest_refers_to_the_schema()
    {
        await _cli.RunAsync("init", "--ci", "none");

        var manifests = Directory.GetFiles(_cli.Folder, "*.yaml", SearchOption.AllDirectories);
        Assert.Equal(3, manifests.Length);
        Assert.All(manifests, manifest =>
        {
            var schema = Regex.Match(File.ReadAllText(manifest), @"^# yaml-language-server: \$schema=(.+)\n").Groups[1];
            Assert.True(File.Exists(Path.Combine(Path.GetDirectoryName(manifest)!, schema.Value)));
        });
    }

    [Fact]
    public async Task Existing_files_and_links_are_kept()
    {
        _cli.Write("README.md", "Ours\n");
        File.CreateSymbolicLink(Path.Combine(_cli.Folder, "gitopskafka.schema.json"), "missing.json");

        var first = JsonElement.Parse((await _cli.RunAsync("init", "-o", "json")).Output);
        var second = await _cli.RunAsync("init");

        Assert.Equal(["README.md", "gitopskafka.schema.json"], first.GetProperty("kept").Deserialize<List<string>>());
        Assert.Equal(4, first.GetProperty("created").GetArrayLength());
        Assert.Equal("Ours\n", _cli.Read("README.md"));
        Assert.False(File.Exists(Path.Combine(_cli.Folder, "missing.json")));
        Assert.Equal(0, second.Code);
        Assert.DoesNotContain("created", second.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--namespace", "Streaming", "--namespace Streaming: must be")]
    [InlineData("--source", "my platform", "--source my platform: expected NAME")]
    [InlineData("--ci", "jenkins", "jenkins")]
    [InlineData("--", "notes.txt", "notes.txt is a file")]
    public async Task Invalid_usage_writes_nothing(string flag, string value, string message)
    {
        _cli.Write("notes.txt", "");

        var result = await _cli.RunAsync("init", flag, value);

        Assert.Equal(2, result.Code);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.Single(Directory.GetFileSystemEntries(_cli.Folder));
    }
}
