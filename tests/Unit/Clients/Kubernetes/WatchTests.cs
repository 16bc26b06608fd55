using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using Microsoft.AspNetCore.Http;
using static GitOpsKafka.Tests.Unit.Clients.Kubernetes.Json;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class WatchTests
{
    private static readonly string Added = $$"""{"type":"ADDED","object":{{TopicText("orders", "5")}} }""" + "\n";

    private static readonly string Bookmark =
        """{"type":"BOOKMARK","object":{"kind":"KafkaTopic","metadata":{"resourceVersion":"9"}}}""" + "\n";

    [Fact]
    public async Task Watch_reads_lines_that_are_split_across_chunks()
    {
        await using var server = await ApiServerFake.StartAsync(
            async (_, response) =>
            {
                foreach (
                    var part in (Added + Added.Replace("ADDED", "DELETED", StringComparison.Ordinal) + Bookmark).Chunk(
                        50
                    )
                )
                {
                    await response.WriteAsync(new string(part));
                    await response.Body.FlushAsync();
                }
            }
        );
        using var api = server.Connect();

        var changes = await ReadAsync(api);

        Assert.Equal(
            [(WatchEventType.Added, "5"), (WatchEventType.Deleted, "5"), (WatchEventType.Bookmark, "9")],
            changes.Select(change => (change.Type, change.ResourceVersion))
        );
        Assert.Equal(Key("orders"), changes[0].Object!.Key);
    }

    [Fact]
    public async Task Watch_reads_an_event_that_is_larger_than_its_buffer()
    {
        var large = Added.Replace("uid-orders", new string('u', 200_000), StringComparison.Ordinal);
        await using var server = await ApiServerFake.StartAsync((200, Added + large + Added));
        using var api = server.Connect();

        var changes = await ReadAsync(api);

        Assert.Equal([10, 200_000, 10], changes.Select(change => change.Object!.Uid.Length));
    }

    [Fact]
    public async Task Watch_yields_each_event_as_it_arrives()
    {
        var release = new TaskCompletionSource();
        await using var server = await ApiServerFake.StartAsync(
            async (_, response) =>
            {
                await response.WriteAsync(Added);
                await response.Body.FlushAsync();
                await release.Task;
            }
        );
        using var api = server.Connect();
        await using var watch = api.WatchAsync(Topics, null, null, "4", default).GetAsyncEnumerator();

        Assert.True(await watch.MoveNextAsync());
        release.SetResult();
        Assert.False(await watch.MoveNextAsync());
    }

    [Fact]
    public async Task Watch_requests_bookmarks_and_a_timeout_of_five_to_ten_minutes()
    {
        await using var server = await ApiServerFake.StartAsync((200, ""));
        using var api = server.Connect();

        Assert.Empty(await ReadAsync(api));

        var query = server.Requests.Single().Query;
        Assert.Equal(
            ("true", "true", "4", "gitopskafka.io/cluster"),
            (query["watch"], query["allowWatchBookmarks"], query["resourceVersion"], query["labelSelector"])
        );
        Assert.InRange(int.Parse(query["timeoutSeconds"], CultureInfo.InvariantCulture), 300, 600);
    }

    [Theory]
    [InlineData(410)]
    [InlineData(200)]
    public async Task Expired_resource_version_is_detected_from_the_status_code_or_an_error_event(int status)
    {
        var gone = Status(410, "Expired", "too old resource version");
        await using var server = await ApiServerFake.StartAsync(
            (status, status == 410 ? gone : $$"""{"type":"ERROR","object":{{gone}} }""" + "\n")
        );
        using var api = server.Connect();

        var error = await Assert.ThrowsAsync<KubernetesApiException>(() => ReadAsync(api));

        Assert.True(error.IsExpired);
        Assert.Equal("too old resource version", error.Message);
    }

    [Theory]
    [InlineData("{\"type\":\"ADDED\",\"obj", "Unreachable")]
    [InlineData("nonsense\n", "UnreadableAnswer")]
    [InlineData("{\"type\":\"RENAMED\",\"object\":{}}\n", "UnreadableAnswer")]
    public async Task Truncated_or_malformed_watch_is_a_failure_without_a_status_code(string body, string reason)
    {
        await using var server = await ApiServerFake.StartAsync((200, body));
        using var api = server.Connect();

        var error = await Assert.ThrowsAsync<KubernetesApiException>(() => ReadAsync(api));

        Assert.Equal((default, reason), (error.Status, error.Reason));
    }

    [Fact]
    public async Task Line_that_exceeds_the_length_limit_is_rejected()
    {
        await using var server = await ApiServerFake.StartAsync((200, new string(' ', WatchStream.MaxLineBytes + 1)));
        using var api = server.Connect();

        Assert.Contains(
            "longer than",
            (await Assert.ThrowsAsync<KubernetesApiException>(() => ReadAsync(api))).Message
        );
    }

    private static async Task<List<WatchEvent>> ReadAsync(KubernetesHttpApi api)
    {
        var changes = new List<WatchEvent>();
        await foreach (var change in api.WatchAsync(Topics, null, "gitopskafka.io/cluster", "4", default))
            changes.Add(change);
        return changes;
    }
}
