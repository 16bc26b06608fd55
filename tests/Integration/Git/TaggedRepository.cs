using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>A served repository whose tags the real git creates.</summary>
/// <param name="Commits">The commits of main, oldest first.</param>
internal sealed record TaggedRepository(GitRepository Remote, string[] Commits)
{
    public static async Task<TaggedRepository> CreateAsync(GitServers servers, int commits = 4)
    {
        var remote = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(remote.Path);
        var shas = Enumerable.Range(0, commits).Select(index => origin.Commit("main", ("orders.yaml", $"v{index}")));
        var repository = new TaggedRepository(remote, [.. shas]);
        await repository.RunAsync("git config user.name Ada && git config user.email ada@example.com");
        return repository;
    }

    /// <summary>Runs a shell command that must succeed in the bare repository, and returns its output.</summary>
    public async Task<string> RunAsync(string command)
    {
        var environment = new Dictionary<string, string?>
        {
            ["GIT_CONFIG_GLOBAL"] = "/dev/null",
            ["GIT_CONFIG_NOSYSTEM"] = "1",
        };
        var run = await ToolRun.RunAsync("sh", ["-c", command], default, environment, folder: Remote.Path);
        return run.EnsureSuccess().Output.Trim();
    }
}
