using System.Net;
using GitOpsKafka.Clients.Kubernetes;
using Microsoft.Extensions.Time.Testing;
using static GitOpsKafka.Tests.Unit.Clients.Kubernetes.Json;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class KubernetesHttpApiTests
{
    private static readonly ApplyOptions Apply = new("gitopskafka");

    [Fact]
    public async Task List_reads_all_pages()
    {
        await using var server = await ApiServerFake.StartAsync(
            (200, List("7", "more", TopicText("orders", "5"), TopicText("bills", "6"))),
            (200, List("7", "", TopicText("users", "4")))
        );
        using var api = server.Connect();

        var list = await api.ListAsync(Topics, null, "team in (shop)", default);

        Assert.Equal(["orders", "bills", "users"], list.Items.Select(item => item.Key.Name));
        Assert.Equal("7", list.ResourceVersion);
        Assert.Equal(["", "more"], server.Requests.Select(request => request.Query.GetValueOrDefault("continue", "")));
        Assert.All(server.Requests, request => Assert.Equal("/apis/gitopskafka.io/v1alpha1/kafkatopics", request.Path));
        Assert.All(server.Requests, request => Assert.Equal("team in (shop)", request.Query["labelSelector"]));
        Assert.Equal(2, api.RequestCount);
    }

    [Fact]
    public async Task List_restarts_when_the_continue_token_expires()
    {
        await using var server = await ApiServerFake.StartAsync(
            (200, List("7", "more", TopicText("orders", "5"))),
            (410, Status(410, "Expired", "too old")),
            (200, List("9", "", TopicText("users", "8")))
        );
        using var api = server.Connect();

        var list = await api.ListAsync(Topics, "streaming", null, default);

        Assert.Equal("users", Assert.Single(list.Items).Key.Name);
        Assert.Equal("/apis/gitopskafka.io/v1alpha1/namespaces/streaming/kafkatopics", server.Requests.Last().Path);
    }

    [Fact]
    public async Task List_without_items_is_a_failure_instead_of_an_empty_list()
    {
        await using var server = await ApiServerFake.StartAsync((200, """{"metadata":{"resourceVersion":"3"}}"""));
        using var api = server.Connect();

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            api.ListAsync(ResourceType.Pods, null, null, default)
        );

        Assert.Equal("UnreadableAnswer", failure.Reason);
        Assert.Equal("/api/v1/pods", server.Requests.Single().Path);
    }

    [Fact]
    public async Task Get_returns_null_only_when_the_server_reports_that_the_object_does_not_exist()
    {
        await using var server = await ApiServerFake.StartAsync(
            (
                404,
                Status(
                    404,
                    "NotFound",
                    "kafkatopics \\\"orders\\\" not found",
                    """{"name":"orders","kind":"kafkatopics"}"""
                )
            ),
            (404, "404 page not found"),
            (404, Status(404, "NotFound", "the server could not find the requested resource")),
            (200, TopicText("orders", "5"))
        );
        using var api = server.Connect();

        Assert.Null(await api.GetAsync(Key("orders"), default));
        await AssertFailsAsync(
            () => api.GetAsync(Key("orders"), default),
            HttpStatusCode.NotFound,
            "404 page not found"
        );
        await AssertFailsAsync(() => api.GetAsync(Key("orders"), default), HttpStatusCode.NotFound, "could not find");
        Assert.Equal("5", (await api.GetAsync(Key("orders"), default))!.ResourceVersion);
    }

    [Fact]
    public async Task Apply_sends_the_object_with_the_field_manager_and_force()
    {
        await using var server = await ApiServerFake.StartAsync((200, TopicText("orders", "6")));
        using var api = server.Connect();

        var applied = await api.ApplyAsync(Topic("orders", "5"), Apply with { DryRun = true }, default);

        var request = server.Requests.Single();
        Assert.Equal("6", applied.ResourceVersion);
        Assert.Equal(
            (
                "PATCH",
                "/apis/gitopskafka.io/v1alpha1/namespaces/streaming/kafkatopics/orders",
                "application/apply-patch+yaml"
            ),
            (request.Method, request.Path, request.ContentType)
        );
        Assert.Equal(
            "dryRun=All fieldManager=gitopskafka fieldValidation=Strict force=true",
            string.Join(' ', request.Query.Select(pair => $"{pair.Key}={pair.Value}").Order())
        );
        Assert.Equal(TopicText("orders", "5"), request.Body);
    }

    [Fact]
    public async Task Status_apply_sends_only_the_identity_the_precondition_and_the_status()
    {
        await using var server = await ApiServerFake.StartAsync((200, TopicText("orders", "6")));
        using var api = server.Connect();

        await api.ApplyStatusAsync(Topic("orders", "5"), new ApplyOptions("gitopskafka-status", Force: false), default);

        var request = server.Requests.Single();
        Assert.EndsWith("/kafkatopics/orders/status", request.Path);
        Assert.Equal("false", request.Query["force"]);
        Assert.Equal(
            """{"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaTopic","metadata":{"name":"orders","namespace":"streaming","resourceVersion":"5"},"status":{"partitions":3}}""",
            request.Body
        );
    }

    [Fact]
    public async Task Error_includes_the_status_reason_and_message_from_the_server()
    {
        await using var server = await ApiServerFake.StartAsync(
            (409, Status(409, "Conflict", "conflict with helm")),
            (
                422,
                Status(
                    422,
                    "Invalid",
                    "spec.partitions: Invalid value: 0",
                    """{"causes":[{"field":"spec.partitions"}]}"""
                )
            )
        );
        using var api = server.Connect();

        var conflict = await AssertFailsAsync(
            () => api.ApplyAsync(Topic("orders", "5"), Apply, default),
            HttpStatusCode.Conflict,
            "conflict with helm"
        );
        var invalid = await AssertFailsAsync(
            () => api.ApplyAsync(Topic("orders", "5"), Apply, default),
            HttpStatusCode.UnprocessableEntity,
            "spec.partitions"
        );

        Assert.True(conflict is { IsConflict: true, IsRejection: false, Reason: "Conflict" });
        Assert.True(invalid is { IsRejection: true, Reason: "Invalid" });
    }

    [Theory]
    [InlineData("{}", HttpStatusCode.Forbidden)]
    [InlineData("""{"causes":[{"reason":"NodeCapacity"}]}""", HttpStatusCode.UnprocessableEntity)]
    public async Task Resize_beyond_the_machine_counts_as_invalid(string details, HttpStatusCode expected)
    {
        await using var server = await ApiServerFake.StartAsync((403, Status(403, "Forbidden", "too much", details)));
        using var api = server.Connect();

        var rejection = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            api.ApplyAsync(Topic("orders", "5"), Apply, default)
        );

        Assert.Equal(expected, rejection.Status);
    }

    /// <summary>
    /// These are responses of an API server that checks the uid twice. In the last case, the recreated PVC is
    /// larger than the requested size.
    /// </summary>
    [Theory]
    [InlineData(
        409,
        """{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"Operation cannot be fulfilled on kafkatopics.gitopskafka.io \"orders\": uid mismatch: the provided object specified uid uid-orders, and no existing object was found","reason":"Conflict","details":{"name":"orders","group":"gitopskafka.io","kind":"kafkatopics"},"code":409}"""
    )]
    [InlineData(
        422,
        """{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"KafkaTopic.gitopskafka.io \"orders\" is invalid: metadata.uid: Invalid value: \"uid-orders\": field is immutable","reason":"Invalid","details":{"name":"orders","group":"gitopskafka.io","kind":"KafkaTopic","causes":[{"reason":"FieldValueInvalid","message":"Invalid value: \"uid-orders\": field is immutable","field":"metadata.uid"},{"reason":"FieldValueInvalid","message":"Invalid value: \"uid-orders\": field is immutable","field":"metadata.uid"}]},"code":422}"""
    )]
    [InlineData(
        422,
        """{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"PersistentVolumeClaim \"orders\" is invalid: [metadata.uid: Invalid value: \"uid-orders\": field is immutable, spec.resources.requests.storage: Forbidden: field can not be less than previous value]","reason":"Invalid","details":{"name":"orders","kind":"PersistentVolumeClaim","causes":[{"reason":"FieldValueInvalid","message":"Invalid value: \"uid-orders\": field is immutable","field":"metadata.uid"},{"reason":"FieldValueInvalid","message":"Invalid value: \"uid-orders\": field is immutable","field":"metadata.uid"},{"reason":"FieldValueForbidden","message":"Forbidden: field can not be less than previous value","field":"spec.resources.requests.storage"}]},"code":422}"""
    )]
    public async Task Apply_to_a_deleted_or_recreated_object_is_a_conflict(int status, string body)
    {
        await using var server = await ApiServerFake.StartAsync((status, body));
        using var api = server.Connect();

        var failure = await AssertFailsAsync(
            () => api.ApplyAsync(Topic("orders", "5").ToApplyPatch("metadata", []), Apply, default),
            HttpStatusCode.Conflict,
            "uid-orders"
        );

        Assert.True(failure is { IsConflict: true, IsRejection: false, Reason: "Conflict" });
    }

    [Fact]
    public async Task Delete_sends_a_uid_precondition_and_returns_whether_the_object_existed()
    {
        await using var server = await ApiServerFake.StartAsync(
            (200, """{"kind":"Status","status":"Success"}"""),
            (404, Status(404, "NotFound", "gone", """{"name":"orders"}""")),
            (409, Status(409, "Conflict", "other uid"))
        );
        using var api = server.Connect();

        Assert.True(await api.DeleteAsync(Key("orders"), "uid-orders", default));
        Assert.False(await api.DeleteAsync(Key("orders"), null, default));
        await AssertFailsAsync(
            () => api.DeleteAsync(Key("orders"), "uid-old", default),
            HttpStatusCode.Conflict,
            "other uid"
        );
        Assert.Equal(
            [
                """{"apiVersion":"v1","kind":"DeleteOptions","propagationPolicy":"Background","preconditions":{"uid":"uid-orders"}}""",
                """{"apiVersion":"v1","kind":"DeleteOptions","propagationPolicy":"Background"}""",
            ],
            server.Requests.Take(2).Select(request => request.Body)
        );
    }

    [Fact]
    public async Task Delete_sends_the_grace_period_of_its_permit()
    {
        await using var server = await ApiServerFake.StartAsync((200, """{"kind":"Status","status":"Success"}"""));
        using var api = server.Connect();
        using var permit = new PodPermit(Key("orders"), graceSeconds: 600);

        await api.DeleteAsync(Key("orders"), "uid-orders", default);

        Assert.Contains("\"gracePeriodSeconds\":600", server.Requests.First().Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Orphan_delete_keeps_the_dependents()
    {
        await using var server = await ApiServerFake.StartAsync((200, """{"kind":"Status","status":"Success"}"""));
        using var api = server.Connect();

        Assert.True(await api.DeleteAndOrphanAsync(Key("orders"), "uid-orders", default));
        Assert.Equal(
            """{"apiVersion":"v1","kind":"DeleteOptions","propagationPolicy":"Orphan","preconditions":{"uid":"uid-orders"}}""",
            server.Requests.First().Body
        );
    }

    [Fact]
    public async Task Field_managers_are_set_only_on_the_version_that_was_read()
    {
        await using var server = await ApiServerFake.StartAsync((200, TopicText("orders", "6")));
        using var api = server.Connect();

        Assert.True(await api.SetMetadataAsync(Topic("orders", "5"), "managedFields", [], default));

        var request = server.Requests.Single();
        Assert.Equal("application/merge-patch+json", request.ContentType);
        Assert.Contains("\"resourceVersion\":\"5\",\"managedFields\":[]", request.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Create_posts_to_the_namespace()
    {
        await using var server = await ApiServerFake.StartAsync((201, TopicText("orders", "6")));
        using var api = server.Connect();

        await api.CreateAsync(Topic("orders", "5"), default);

        Assert.Equal(
            ("POST", "/apis/gitopskafka.io/v1alpha1/namespaces/streaming/kafkatopics"),
            (server.Requests.Single().Method, server.Requests.Single().Path)
        );
    }

    [Fact]
    public async Task Timeout_is_a_failure_without_a_status_code()
    {
        var time = new FakeTimeProvider();
        var requestReceived = new TaskCompletionSource();
        await using var server = await ApiServerFake.StartAsync(
            async (_, response) =>
            {
                requestReceived.SetResult();
                await Task.Delay(Timeout.Infinite, response.HttpContext.RequestAborted)
                    .ContinueWith(_ => { }, TaskScheduler.Default);
            }
        );
        using var api = server.Connect(time);

        var call = api.GetAsync(Key("orders"), default);
        await requestReceived.Task;
        time.Advance(TimeSpan.FromSeconds(30));

        Assert.Equal(
            "Timeout",
            (
                await AssertFailsAsync(() => call, default, "get kafkatopics.gitopskafka.io: the request timed out")
            ).Reason
        );
    }

    [Fact]
    public async Task Cancellation_by_the_caller_is_not_wrapped()
    {
        await using var server = await ApiServerFake.StartAsync((200, TopicText("orders", "6")));
        using var api = server.Connect();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            api.GetAsync(Key("orders"), new CancellationToken(true))
        );
    }

    [Fact]
    public async Task Unreachable_server_and_malformed_response_are_failures_without_a_status_code()
    {
        await using var server = await ApiServerFake.StartAsync((200, "<html>"));
        using var api = server.Connect();
        await AssertFailsAsync(() => api.GetAsync(Key("orders"), default), default, "is malformed");

        await server.DisposeAsync();

        await AssertFailsAsync(() => api.GetAsync(Key("orders"), default), default, "no response");
    }

    private static async Task<KubernetesApiException> AssertFailsAsync(
        Func<Task> call,
        HttpStatusCode status,
        string message
    )
    {
        var error = await Assert.ThrowsAsync<KubernetesApiException>(call);
        Assert.Equal(status, error.Status);
        Assert.Contains(message, error.Message);
        return error;
    }
}
