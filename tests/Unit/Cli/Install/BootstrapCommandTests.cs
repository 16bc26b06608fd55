using System.Net;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

public sealed class BootstrapCommandTests : InstallTestBase
{
    private const string Bootstrap = $"bootstrap --repo {Repository}";

    private JsonNode Spec => Cluster.Objects[Source].ToNode()["spec"]!;

    private KubeObject Credentials =>
        Cluster.Objects[KeyOf(ResourceType.Secrets, (string)Spec["credentials"]!["name"]!)];

    [Fact]
    public async Task Revision_flag_removes_only_the_fields_that_would_override_it()
    {
        var sha = new string('a', 40);
        await SucceedAsync($"{Bootstrap} --semver 1.x");
        await SucceedAsync($"{Bootstrap} --commit {sha}");
        Assert.Equal(("1.x", sha), ((string?)Spec["semver"], (string?)Spec["commit"]));

        await SucceedAsync($"{Bootstrap} --tag production");

        Assert.Equal("production", (string?)Spec["tag"]);
        Assert.Null(Spec["semver"]);
        Assert.Null(Spec["commit"]);
    }

    [Fact]
    public async Task Token_is_stored_in_a_Secret_and_a_second_run_writes_nothing()
    {
        Harness.Write("token", "hunter2\n").Write("ca.pem", "certificate");

        var first = await SucceedAsync(
            $"{Bootstrap} --branch prod --path kafka --token-file token --username ada --ca-file ca.pem --verbose"
        );
        Cluster.Writes.Clear();
        await SucceedAsync(Bootstrap);

        Assert.Empty(Cluster.Writes);
        Assert.Equal(
            (Repository, "prod", "kafka"),
            ((string?)Spec["url"], (string?)Spec["branch"], (string?)Spec["path"])
        );
        Assert.Equal(
            ("hunter2\n", "ada"),
            (SecretText.Read(Credentials, "token"), SecretText.Read(Credentials, "username"))
        );
        var ca = Spec["trustedCertificates"]!["secretKeyRef"]!;
        var caSecret = Cluster.Objects[KeyOf(ResourceType.Secrets, (string)ca["name"]!)];
        Assert.Equal("certificate", SecretText.Read(caSecret, (string)ca["key"]!));
        Assert.Contains("commit 01234567 is applied", first.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", first.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Environment_provides_the_credentials_that_fit_the_URL()
    {
        Harness.Environment["GITOPSKAFKA_GIT_TOKEN"] = "token";
        Harness.Environment["GITOPSKAFKA_GIT_SSH_KEY"] = "key";
        Harness.Environment["GITOPSKAFKA_GIT_KNOWN_HOSTS"] = "hosts";

        await SucceedAsync(Bootstrap);
        Assert.Equal(["token"], Credentials.At("data")!.Value.EnumerateObject().Select(entry => entry.Name));

        await SucceedAsync("bootstrap --repo git@git.example.com:team/platform.git");
        Assert.Equal(
            ("key", "hosts"),
            (SecretText.Read(Credentials, "ssh-privatekey"), SecretText.Read(Credentials, "known_hosts"))
        );

        await SucceedAsync("bootstrap --repo git://git.example.com/platform.git");
        Assert.Null(Spec["credentials"]);
    }

    [Fact]
    public async Task Stored_credentials_are_used_only_for_their_server()
    {
        Harness.Write("token", "hunter2").Write("other", "hunter3");
        await SucceedAsync($"{Bootstrap} --token-file token --path kafka");
        var first = Credentials.Key;

        await SucceedAsync("bootstrap --repo https://git.example.com/moved.git --path ''");
        Assert.Equal(first, Credentials.Key);
        Assert.Null(Spec["path"]);

        await SucceedAsync("bootstrap --repo https://git.example.org/platform.git");
        Assert.Null(Spec["credentials"]);

        await SucceedAsync("bootstrap --repo https://git.example.org/platform.git --token-file other");
        Assert.Equal("hunter3", SecretText.Read(Credentials, "token"));
        Assert.Equal("hunter2", SecretText.Read(Cluster.Objects[first], "token"));
    }

    [Theory]
    [InlineData("https://ada:hunter2@git.example.com/platform.git", "pass a password or token with --token-file")]
    [InlineData("https://ghp_hunter2@github.com/team/platform.git", "pass a password or token with --token-file")]
    [InlineData("/home/ada/platform", "--repo must be a URL")]
    [InlineData("http://git.example.com/platform.git --token-file token", "--token-file requires an https:// URL")]
    [InlineData("git@git.example.com:platform.git", "an SSH URL requires a key")]
    [InlineData("git@git.example.com:platform.git --ssh-key-file token", "pass --known-hosts-file")]
    [InlineData("git@git.example.com:platform.git --known-hosts-file token", "pass --ssh-key-file")]
    [InlineData($"{Repository} --ssh-key-file token", "--ssh-key-file requires an SSH URL")]
    [InlineData($"{Repository} --token-file hunter2", "--token-file: no such file")]
    [InlineData($"{Repository} --token-file empty", "--token-file: the file is empty")]
    [InlineData($"{Repository} --username ada", "--username requires a token")]
    [InlineData($"{Repository} --branch refs/heads/main", "[GS-03]")]
    [InlineData($"{Repository} --semver latest", "[GS-05]")]
    [InlineData($"{Repository} --path ../kafka", "[GS-02]")]
    [InlineData($"{Repository} --source Platform", "metadata.name")]
    public async Task Invalid_source_is_rejected_before_anything_is_installed(string arguments, string message)
    {
        Harness.Write("token", "hunter2").Write("empty", "\n");

        var result = await AssertRejectedAsync($"bootstrap --repo {arguments}", message);

        Assert.DoesNotContain("hunter2", result.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Repository, "ada")]
    [InlineData($"{Repository} --username grace", "grace")]
    [InlineData($"{Repository} --username ''", null)]
    [InlineData("https://git.example.org/platform.git", null)]
    public async Task New_token_keeps_the_user_name_for_the_same_server(string arguments, string? username)
    {
        Harness.Write("token", "hunter2").Write("other", "hunter3");
        await SucceedAsync($"{Bootstrap} --token-file token --username ada");

        await SucceedAsync($"bootstrap --repo {arguments} --token-file other");

        Assert.Equal("hunter3", SecretText.Read(Credentials, "token"));
        Assert.Equal(username, SecretText.Read(Credentials, "username"));
    }

    [Fact]
    public async Task Run_without_a_source_name_uses_the_source_of_an_earlier_run()
    {
        await SucceedAsync($"{Bootstrap} --source team");

        await SucceedAsync($"{Bootstrap} --branch prod");

        var source = Assert.Single(Cluster.Objects.Values, live => live.Key.Type == ResourceKinds.Sources);
        Assert.Equal("team", source.Key.Name);
        Assert.Equal("prod", source.At("spec", "branch")?.GetString());
    }

    [Fact]
    public async Task Source_name_is_required_if_the_URL_does_not_identify_a_source()
    {
        await SucceedAsync($"{Bootstrap} --source team");
        await AssertRejectedAsync("bootstrap --repo https://git.example.com/other.git", "pass --source team to");

        await SucceedAsync($"{Bootstrap} --source platform --path other");
        await AssertRejectedAsync(Bootstrap, "pass --source platform or --source team to");
    }

    [Fact]
    public async Task Source_is_applied_again_while_the_API_server_cannot_call_the_webhook()
    {
        var failures = 3;
        Cluster.Admit = desired =>
        {
            if (desired.Key == Source && failures-- > 0)
                throw new KubernetesApiException(HttpStatusCode.InternalServerError, "", "failed calling webhook");
        };

        var result = await SucceedAsync(Bootstrap);

        Assert.Equal("waiting for the webhook: failed calling webhook\n", result.Error);
    }

    [Fact]
    public async Task Unreadable_repository_is_reported_with_a_remedy()
    {
        Cluster.SourceStatus = InstallClusterFake.Status("False", "AuthenticationFailed", "the token was rejected");

        var result = await RunAsync(Bootstrap);

        Assert.Equal(2, result.Code);
        Assert.Contains(
            $"error: stopped waiting for the repository: {Source}: AuthenticationFailed: the token was "
                + "rejected; correct",
            result.Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Commit_that_is_only_read_does_not_count_as_applied()
    {
        Cluster.SourceStatus = InstallClusterFake.Status("True", "RevisionInForce", "commit is active");

        var result = await RunAsync($"{Bootstrap} --timeout 30s");

        Assert.Equal((2, TimeSpan.FromSeconds(30)), (result.Code, Waited));
        Assert.Contains("timed out after 30s waiting for the commit", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Repository_without_manifests_still_requires_a_working_event_topic()
    {
        Cluster.AdoptsSources = false;

        var result = await RunAsync($"{Bootstrap} --timeout 30s");

        Assert.Equal(2, result.Code);
        Assert.Contains("timed out after 30s waiting for the event topic", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_first_commit_of_a_source_must_have_ready_resources()
    {
        await SucceedAsync(Bootstrap);
        var topic = Cluster.PutResource("KafkaTopic", "streaming", "orders.v1").Key;
        Cluster.Edit(topic, json =>
            json["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "platform" }
        );
        Cluster.SetStatus(topic, InstallClusterFake.Status("False", "KafkaUnreachable", "no broker responded"));

        await SucceedAsync(Bootstrap);
        var otherBranch = await RunAsync($"{Bootstrap} --branch prod --timeout 5s");

        Assert.Equal(2, otherBranch.Code);
        Assert.Contains($"0 of 1 resources are ready; {topic}: no broker", otherBranch.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Source_that_a_repository_manages_is_not_changed()
    {
        await SucceedAsync(Bootstrap);
        Cluster.Edit(Source, json =>
            json["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "platform" }
        );

        await AssertRejectedAsync($"{Bootstrap} --branch prod", "change its manifest in Git instead");
        await SucceedAsync(Bootstrap);

        Assert.Empty(Cluster.Writes);
    }
}
