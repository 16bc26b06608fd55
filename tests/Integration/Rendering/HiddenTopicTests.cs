using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Reconciler.Rendering;
using GitOpsKafka.Tests.Support.Git;
using static GitOpsKafka.Tests.Integration.Rendering.HiddenTopic;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>
/// Hides topics in a real repository. The reconciler, a restarted one and the CLI must agree on each deletion, whether
/// or not the live resource records its file. Earlier releases did not record it.
/// </summary>
public sealed class HiddenTopicTests : IDisposable
{
    private static readonly string[] Base = ["a/kustomization.yaml", "resources: [topic.yaml]", "a/topic.yaml", Topic];

    private readonly SampleRepository _repository = new(ToolPath);

    public static TheoryData<string> BlockedCases => [.. Blocked.Select(hidden => hidden.Name)];

    public static TheoryData<string> RejectedCases => [.. Rejected.Select(hidden => hidden.Name)];

    internal static string ToolPath => TestDependencies.Current.RenderToolPath;

    internal static string? SkipReason => TestDependencies.Current.RenderToolsSkipReason;

    [SkippableTheory]
    [MemberData(nameof(BlockedCases))]
    [Trait("Category", "Soak")]
    public async Task Hidden_topic_is_kept_until_the_place_that_hides_it_is_removed(string name)
    {
        var hidden = Blocked.Single(candidate => candidate.Name == name);
        var live = await ApplyAsync(name, hidden.Before);

        await CommitAsync(name, hidden.After);
        await CommitAsync("refunds", "topic.yaml", Topic);
        Assert.Contains(hidden.Message, await FindBlockAsync(live), StringComparison.Ordinal);

        await CommitAsync(name);
        Assert.Null(await FindBlockAsync(live));
    }

    [SkippableTheory]
    [MemberData(nameof(RejectedCases))]
    public async Task Unreadable_manifest_rejects_the_commit(string name)
    {
        var hidden = Rejected.Single(candidate => candidate.Name == name);
        await ApplyAsync(name, hidden.Before);

        var revision = await CommitAsync(name, hidden.After);

        Assert.StartsWith(hidden.Message, revision.Errors[0].RuleId, StringComparison.Ordinal);
        Assert.Contains(revision.LastValid!.Resources.Keys, key => key.Name == name);
    }

    [SkippableTheory]
    [InlineData("submodule-elsewhere", true)]
    [InlineData("archive", true)]
    [InlineData("dot-folder", true)]
    [InlineData("sops-renamed", false)]
    public async Task Topic_is_kept_if_one_commit_adds_a_hidden_copy_and_another_removes_the_original(
        string name,
        bool prunesNewerTopics
    )
    {
        var hidden = Blocked.Single(candidate => candidate.Name == name);
        var kept = await ApplyAsync(name, hidden.Before);
        await CommitAsync(name, [.. hidden.Before, .. hidden.After]);
        var newer = await ApplyAsync("carts", "topic.yaml", Topic);

        await CommitAsync(name, hidden.After);
        await CommitAsync("carts");

        Assert.NotNull(await FindBlockAsync(kept));
        Assert.Equal(prunesNewerTopics, await FindBlockAsync(newer) is null);
    }

    [SkippableTheory]
    [InlineData("topics/carts.yaml", Topic)]
    [InlineData("topics", Submodule)]
    public async Task Topic_that_a_base_stops_listing_is_pruned_only_if_it_is_readable(string path, string content)
    {
        _repository.Options.Path = "prod";
        _repository.Write("prod/kustomization.yaml", "resources: [../carts]");
        var live = await ApplyAsync(
            "carts",
            "kustomization.yaml",
            "resources: [topics/carts.yaml]",
            "topics/carts.yaml",
            Topic
        );

        await CommitAsync("carts", "kustomization.yaml", "resources: []", path, content);

        Assert.Equal(content == Topic, await FindBlockAsync(live) is null);
    }

    [SkippableTheory]
    [InlineData("a", false)]
    [SoakData("a", true)]
    [SoakData("a/topic.yaml", false)]
    [InlineData("a/topic.yaml", true)]
    [InlineData("a/topic.enc.yaml", false)]
    public async Task Topic_is_kept_if_its_base_is_hidden_and_dropped(string path, bool isHiddenFirst)
    {
        var live = await ApplyBaseAsync();
        var unrelated = await ApplyAsync(
            "overlays",
            [.. Overlay("../../carts/a, topic.yaml"), "prod/topic.yaml", Topic]
        );
        string[] hidden = path == "a" ? [path, Submodule] : [.. Base[..2], path, Encrypt(Topic)];

        await (isHiddenFirst ? CommitAsync("carts", hidden) : WriteAsync(_repository.Root, "carts", hidden));
        await CommitAsync("overlays", [.. Overlay("topic.yaml"), "prod/topic.yaml", Topic]);
        await CommitAsync("overlays", Overlay(""));

        Assert.StartsWith("carts/a", await FindBlockAsync(live), StringComparison.Ordinal);
        Assert.Null(await FindBlockAsync(unrelated));
    }

    [SkippableTheory]
    [SoakData("submodule")]
    [InlineData("sops")]
    [SoakData("ignore")]
    [InlineData("readable")]
    public async Task Topic_of_a_dropped_chart_is_pruned_only_if_the_chart_is_readable(string way)
    {
        const string Charts =
            "helmGlobals: {chartHome: ../../carts}\n"
            + "helmCharts: [{name: a, releaseName: a, valuesFile: values.yaml}]";
        string[] chart = ["a/Chart.yaml", Chart, "a/templates/topic.yaml", Topic];
        _repository.Options.Path = "overlays/prod";
        _repository.Write("overlays/prod/kustomization.yaml", Charts).Write("overlays/prod/values.yaml", "{}");
        var live = await ApplyAsync("carts", chart);

        await WriteAsync(_repository.Root, "carts", Hide(chart, way));
        await CommitAsync("overlays", Overlay(""));

        Assert.Equal(way == "readable", await FindBlockAsync(live) is null);
    }

    [SkippableTheory]
    [InlineData("submodule")]
    [InlineData("sops")]
    [InlineData("ignore")]
    [InlineData("readable")]
    public async Task Source_without_a_render_prunes_only_a_readable_base(string way)
    {
        var live = await ApplyBaseAsync();

        await WriteAsync(_repository.Root, "carts", Hide(Base, way));
        await WriteAsync(_repository.Root, "overlays", "prod/topic.yaml", Topic);
        Assert.Equal(way == "readable", FindBlock(await ReadWithCliAsync(null), live) is null);
        await CommitAsync("overlays", "prod/topic.yaml", Topic);

        Assert.Equal(way == "readable", await FindBlockAsync(live) is null);
    }

    [SkippableTheory]
    [InlineData("submodule")]
    [InlineData("sops")]
    [InlineData("ignore")]
    [InlineData("readable")]
    public async Task Rewritten_history_prunes_only_a_readable_base(string way)
    {
        var live = await ApplyBaseAsync();

        await WriteAsync(_repository.Root, "carts", Hide(Base, way));
        await WriteAsync(_repository.Root, "overlays", Overlay(""));
        await GitAsync(_repository.Root, "add", "--all");
        await GitAsync(_repository.Root, "commit", "--amend", "--message", "Start again");

        Assert.Equal(way == "readable", await FindBlockAsync(live) is null);
    }

    [SkippableFact]
    public async Task Topic_is_kept_if_its_base_is_ignored_first_and_dropped_later()
    {
        var live = await ApplyBaseAsync();

        await CommitAsync("carts", Hide(Base, "ignore"));
        await CommitAsync("overlays", Overlay(""));

        Assert.NotNull(await FindBlockAsync(live));
    }

    [SkippableTheory]
    [SoakData("a/topic.yaml", "readable")]
    [InlineData("a", "readable")]
    [SoakData("a", "submodule")]
    [SoakData("a", "sops")]
    [InlineData("a", "ignore")]
    public async Task Unlisted_topic_is_pruned_only_if_it_is_readable(string entry, string way)
    {
        var files = entry == "a" ? Base : Base[2..];
        var live = await ApplyAsync("carts", ["kustomization.yaml", $"resources:\n- {entry}\n", .. files]);

        string[] unlisted = ["kustomization.yaml", "resources: []", .. Hide(files, way)];
        await WriteAsync(_repository.Root, "carts", unlisted);
        Assert.Equal(way == "readable", FindBlock(await ReadWithCliAsync(null), live) is null);
        await CommitAsync("carts", unlisted);
        await CommitAsync("refunds", "topic.yaml", Topic);

        Assert.Equal(way == "readable", await FindBlockAsync(live) is null);
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Topic_is_kept_if_a_new_or_updated_submodule_may_have_its_copy(bool isUpdated)
    {
        string[] other = ["other.yaml", Topic.Replace("NAME", "other", StringComparison.Ordinal)];
        var file = await ApplyAsync("carts", [.. other, "topic.yaml", Topic]);
        var folder = await ApplyAsync("refunds", "topic.yaml", Topic);
        await CommitAsync("carts", [.. other, "topic.yaml", Topic, "vendor", Submodule]);
        if (isUpdated)
        {
            await GitAsync(
                _repository.Root,
                "update-index",
                "--cacheinfo",
                $"160000,{new string('b', 40)},carts/vendor"
            );
            await GitAsync(_repository.Root, "commit", "--message", "Update the submodule");
        }

        await GitAsync(_repository.Root, "rm", "carts/topic.yaml");
        await CommitAsync("refunds");

        Assert.NotNull(await FindBlockAsync(file));
        Assert.NotNull(await FindBlockAsync(folder));
    }

    [SkippableFact]
    public async Task Values_remove_an_old_topic_despite_a_submodule_outside_the_path()
    {
        var template = Topic
            .Replace("NAME", "{{ . }}", StringComparison.Ordinal)
            .Replace("  namespace: hidden\n", "", StringComparison.Ordinal);
        string[] chart =
        [
            "Chart.yaml",
            Chart,
            "templates/a.yaml",
            "{{ range .Values.names }}\n" + template + "{{ end }}",
        ];
        _repository.Options.Path = "carts";
        _repository.Options.DefaultNamespace = "hidden";
        var live = await ApplyAsync("carts", [.. chart, "values.yaml", "names: [carts]"]);
        FillHistory(101);

        await WriteAsync(_repository.Root, "tools", "scripts", Submodule);
        await CommitAsync("carts", [.. chart, "values.yaml", "names: [other]"]);

        Assert.Null(await FindBlockAsync(live));
    }

    [SkippableFact]
    public async Task Delayed_deletion_continues_after_its_commit_has_left_the_history()
    {
        _repository.Options.Path = "carts";
        await WriteAsync(_repository.Root, "tools", "scripts", Submodule);
        var live = await ApplyAsync("carts", Base);
        await CommitAsync("carts", [Base[0], "resources: []", .. Base[2..]]);

        FillHistory(101);

        Assert.NotNull(await FindBlockAsync(live));
        Assert.Null(await FindBlockAsync(WithBlock(live, DeletionDelays.Reason, "the deletion is delayed")));
    }

    [SkippableFact]
    public async Task Reported_block_does_not_expire_with_the_age_of_an_archive()
    {
        string[] archive = ["topics.zip", "PK\u0003\u0004"];
        var live = await ApplyAsync("carts", "topic.yaml", Topic);
        await CommitAsync("carts", [.. archive, "topic.yaml", Topic]);
        FillHistory(90);
        var block = FindBlock(await CommitAsync("carts", archive), live);
        Assert.NotNull(block);

        FillHistory(11);

        Assert.Equal(block, await FindBlockAsync(WithBlock(live, IgnoredManifest.Code, block)));
    }

    [SkippableTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Dropped_base_is_pruned_beside_an_unrelated_submodule(bool isRemoved)
    {
        var live = await ApplyBaseAsync();

        await WriteAsync(_repository.Root, "carts", [.. isRemoved ? [] : Base, "vendor", Submodule]);
        await CommitAsync("overlays", "prod/kustomization.yaml", "resources: []");

        Assert.Null(await FindBlockAsync(live));
    }

    [SkippableFact]
    public async Task Block_of_a_dropped_base_outlasts_the_history()
    {
        var live = await ApplyBaseAsync();
        await WriteAsync(_repository.Root, "carts", "a", Submodule);
        var block = FindBlock(await CommitAsync("overlays", "prod/kustomization.yaml", "resources: []"), live);
        Assert.NotNull(block);

        FillHistory(101);
        Assert.Equal(block, await FindBlockAsync(live));
        Assert.Contains("gitopskafka operations approve", block, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Encrypted_secret_and_documentation_block_nothing()
    {
        var live = await ApplyAsync("carts", "app.yaml", $"{Topic}---\n{Secret}");

        var revision = await CommitAsync(
            "carts",
            "app.yaml",
            Encrypt(Secret),
            "README.md",
            $"Example:\n```\n{Topic}```"
        );

        Assert.Null(await FindBlockAsync(live));
        Assert.DoesNotContain(revision.Warnings, warning => warning.RuleId == "YAML-20");
    }

    [SkippableFact]
    public async Task Values_of_a_chart_remove_a_topic_beside_a_submodule()
    {
        string[] chart = ["Chart.yaml", Chart, "templates/a.yaml", "{{ if .Values.enabled }}\n" + Topic + "{{ end }}"];
        await WriteAsync(_repository.Root, "tools", "scripts", Submodule);
        var live = await ApplyAsync("carts", [.. chart, "values.yaml", "enabled: true"]);

        await CommitAsync("carts", [.. chart, "values.yaml", "enabled: false"]);

        Assert.Null(await FindBlockAsync(live));
    }

    [SkippableFact]
    public async Task Encrypted_topic_gets_a_warning()
    {
        await ApplyAsync("carts", "topic.yaml", Topic);

        var revision = await CommitAsync("carts", "topic.yaml", Encrypt(Topic));

        Assert.Contains(revision.Warnings, warning => warning.RuleId == "YAML-20");
    }

    [SkippableFact]
    public async Task Block_outlasts_the_history_only_for_the_hidden_topic()
    {
        var live = await ApplyAsync("carts", "topic.yaml", Topic);
        var unrelated = await ApplyAsync("refunds", "topic.yaml", Topic);
        await CommitAsync("carts", "vendor", Submodule);
        FillHistory(101);
        await WriteAsync(_repository.Root, "refunds");
        Assert.Null(FindBlock(await ReadWithCliAsync(null), unrelated));
        await CommitAsync("refunds");
        Assert.Null(await FindBlockAsync(unrelated));
        Assert.NotNull(await FindBlockAsync(live));
    }

    [SkippableFact]
    public async Task File_that_git_ignores_does_not_block_the_plan()
    {
        var live = await ApplyAsync("carts", "topic.yaml", Topic);

        await CommitAsync("carts", ".gitignore", ".cache/\n*.bak", ".cache/topic.yaml", Topic, "topic.bak", Topic);

        Assert.Null(await FindBlockAsync(live));
    }

    public void Dispose() => _repository.Dispose();

    private static string[] Overlay(string resources) => ["prod/kustomization.yaml", $"resources: [{resources}]"];

    /// <param name="files">The files of the folder <c>a</c>. The last one has the topic.</param>
    private static string[] Hide(string[] files, string way) =>
        way switch
        {
            "submodule" => ["a", Submodule],
            "sops" => [.. files[..^1], Encrypt(Topic)],
            "ignore" => [.. files, ".sourceignore", "a/"],
            _ => files,
        };

    private static KubeObject WithBlock(KubeObject live, string reason, string message)
    {
        var json = live.ToNode();
        var condition = new JsonObject
        {
            ["type"] = "Blocked",
            ["status"] = "True",
            ["reason"] = reason,
            ["message"] = message,
            ["lastTransitionTime"] = "2026-01-01T00:00:00Z",
        };
        json["status"]!["conditions"] = new JsonArray(condition);
        return KubeObject.Of(live.Key.Type, json);
    }

    private static string? FindBlock(Revision revision, KubeObject live)
    {
        Assert.Empty(revision.Errors);
        var key = ResourceKinds.ResourceOf(live.Key);
        Assert.False(revision.Resources.ContainsKey(key), "The manifest is still read.");
        var topics = ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(live.Key, live);
        var observed = new ObservedState(new[] { topics }.ToImmutableDictionary(_ => live.Key.Type));
        return IgnoredManifest.FindBlocks(revision, [key], observed).GetValueOrDefault(key)?.Explanation;
    }

    private async Task<string?> FindBlockAsync(KubeObject live)
    {
        using var restarted = new SampleRepository(ToolPath);
        restarted.Options.Url = _repository.Root;
        restarted.Options.Path = _repository.Options.Path;
        restarted.Options.DefaultNamespace = _repository.Options.DefaultNamespace;
        var block = FindBlock(await _repository.PollAsync(), live);
        Assert.Equal(block, FindBlock(await restarted.PollAsync(), live));
        Assert.Equal(block, FindBlock(await ReadWithCliAsync("HEAD"), live));
        Assert.Equal(block, FindBlock(await ReadWithCliAsync(null), live));
        var earlier = live.ToNode();
        earlier["status"]![AppliedManifest.Field]!["file"] = "";
        Assert.Equal(block, FindBlock(await _repository.PollAsync(), KubeObject.Of(live.Key.Type, earlier)));
        return block;
    }

    private async Task<Revision> ReadWithCliAsync(string? revision)
    {
        var services = LiveServices.Create() with
        {
            WorkingDirectory = _repository.Root,
            Environment = name => name == "PATH" ? ToolPath : null,
        };
        var settings = new ReadSettings(_repository.Options.DefaultNamespace, new HelmOptions())
        {
            ScansIgnored = true,
        };
        return (
            await DesiredInput.ReadAsync(services, [$"./{_repository.Options.Path}"], revision, null, settings, default)
        ).Revision;
    }

    private void FillHistory(int commits)
    {
        using var repository = new LibGit2Sharp.Repository(_repository.Root);
        var author = new LibGit2Sharp.Signature("Ada", "ada@example.com", TimeProvider.System.GetUtcNow());
        var options = new LibGit2Sharp.CommitOptions { AllowEmptyCommit = true };
        for (var count = 0; count < commits; count++)
            repository.Commit("Change something else", author, author, options);
    }

    private Task<KubeObject> ApplyBaseAsync()
    {
        _repository.Options.Path = "overlays/prod";
        _repository.Write("overlays/prod/kustomization.yaml", "resources: [../../carts/a]");
        return ApplyAsync("carts", Base);
    }

    private async Task<KubeObject> ApplyAsync(string name, params string[] files)
    {
        Skip.If(SkipReason is not null, SkipReason);
        await WriteAsync(_repository.Root, "payments", "topic.yaml", Topic);
        var revision = await CommitAsync(name, files);
        Assert.Empty(revision.Errors);
        var (_, manifest, location) = revision.Resources.Values.Single(desired => desired.Key.Name == name);
        var json = manifest.ToNode();
        json["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = revision.Commit.SourceLabel };
        json["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.Commit] = revision.Commit.Sha };
        var record = new JsonObject
        {
            ["source"] = revision.Commit.SourceLabel,
            ["repository"] = "https://git.example.com/platform.git",
            ["branch"] = "main",
            ["file"] = location.Split(':')[0],
            ["fileCommit"] = revision.Commit.Sha,
        };
        json["status"] = new JsonObject { [AppliedManifest.Field] = record };
        return KubeObject.Of(manifest.Key.Type, json);
    }

    private async Task<Revision> CommitAsync(string folder, params string[] files)
    {
        await WriteAsync(_repository.Root, folder, files);
        await GitAsync(_repository.Root, "add", "--all");
        await GitAsync(_repository.Root, "commit", "--message", $"Change {folder}");
        return await _repository.PollAsync();
    }
}
