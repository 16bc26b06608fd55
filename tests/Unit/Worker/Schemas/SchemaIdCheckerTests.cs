using GitOpsKafka.Clients.Observers.Schemas;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Unit.Clients.Registries;

namespace GitOpsKafka.Tests.Unit.Worker.Schemas;

/// <summary>Tests how deleted IDs differ from lost ones. A request without a response fails a test.</summary>
public sealed class SchemaIdCheckerTests : IDisposable
{
    private readonly RegistryFake _fake = new();
    private readonly HttpClient _http;

    public SchemaIdCheckerTests() =>
        _http = new HttpClient(_fake, disposeHandler: false) { BaseAddress = new Uri("http://shop-registry:8081") };

    public void Dispose()
    {
        _http.Dispose();
        _fake.Dispose();
    }

    [Fact]
    public async Task Intact_registry_gets_one_request_for_any_number_of_schemas()
    {
        SetExisting(1000);

        Assert.Null((await CheckAsync([.. Enumerable.Range(1, 1000).Select(id => Recorded(id))])).Loss);
    }

    [Fact]
    public async Task Empty_registry_gets_a_bounded_number_of_requests()
    {
        SetMissing([1, .. Enumerable.Range(991, 10)]);

        var check = await CheckAsync([.. Enumerable.Range(1, 1000).Select(id => Recorded(id))]);

        Assert.Equal(new SchemaIdLoss(1000, IsReassigned: false, null), check.Loss);
        Assert.Empty(check.Deleted);
    }

    [Fact]
    public async Task Missing_id_below_an_intact_one_was_deleted()
    {
        SetMissing(1);
        SetExisting(2);

        var check = await CheckAsync([Recorded(1), Recorded(2)], audited: Recorded(1));

        Assert.Null(check.Loss);
        Assert.Equal(1, Assert.Single(check.Deleted));
    }

    [Theory]
    [InlineData(9, false)]
    [InlineData(7, true)]
    public async Task Reported_counter_distinguishes_a_deletion_from_an_older_backup(int maxId, bool isLost)
    {
        SetExisting(2, maxId);
        SetMissing(8, 9, 10, 11, 12);

        var check = await CheckAsync([Recorded(2), Recorded(8, 9)]);

        Assert.Equal(isLost ? new SchemaIdLoss(9, IsReassigned: false, null) { IntactUpTo = 2 } : null, check.Loss);
    }

    [Fact]
    public async Task Higher_id_of_another_client_shows_that_the_only_schema_was_deleted()
    {
        SetMissing(7, 8);
        SetExisting(9);

        Assert.Null((await CheckAsync([Recorded(7)])).Loss);
    }

    [Fact]
    public async Task Only_the_schema_of_the_next_id_may_be_registered_again()
    {
        SetExisting(1);
        SetMissing(2, 3, 4, 5);

        Assert.Equal("schema 2", (await CheckAsync([Recorded(1), Recorded(2)])).Loss?.RepairableSchema);
    }

    [Fact]
    public async Task Registry_that_rejects_every_request_is_not_intact()
    {
        _fake.Responses[RouteOf(2)] = (405, "");
        await Assert.ThrowsAsync<ServerApiException>(() => CheckAsync([Recorded(2)]));

        SetExisting(1);
        Assert.Null((await CheckAsync([Recorded(1), Recorded(2)])).Loss);
    }

    [Theory]
    [InlineData(500)]
    [InlineData(429)]
    public async Task Error_for_one_id_stops_a_registration_but_not_the_audit_of_other_subjects(int status)
    {
        SetExisting(1);
        _fake.Responses[RouteOf(2)] = (status, "");
        Schema[] schemas = [Recorded(1), Recorded(2)];
        var registry = new RegistryClient(new RegistryCalls(_ => Task.FromResult(_http)));
        var checker = new SchemaIdChecker(registry, new RecordedIds(null, [.. schemas])) { Failures = [] };

        Assert.Null((await checker.CheckAsync(schemas, 0, default)).Loss);
        Assert.Equal("orders-2", Assert.Single(checker.Failures).Key);
        await Assert.ThrowsAsync<ServerApiException>(() => CheckAsync(schemas));
    }

    [Theory]
    [InlineData(7, false)]
    [InlineData(1, true)]
    public async Task Hidden_id_is_intact_if_its_soft_deleted_version_still_has_it(int idOfVersion, bool isLost)
    {
        SetMissing(6, 7, 8, 9, 10);
        _fake.Responses["GET /subjects/orders-7/versions/3?deleted=true"] = (200, $"{{\"id\":{idOfVersion}}}");
        var status = new SchemaStatus { Id = 7, Ids = [new SchemaIdStatus { Id = 7, Version = 3 }] };

        var check = await CheckAsync([Recorded(7) with { Status = status }]);

        Assert.Equal(isLost, check.Loss is not null);
    }

    [Fact]
    public async Task Emptied_context_is_a_loss_although_another_context_has_higher_ids()
    {
        SetExisting(9);
        foreach (var id in Enumerable.Range(1, 4))
            _fake.Responses[$"{RouteOf(id)}&subject=%3A.eu%3Aorders"] = (404, """{"error_code":40403}""");
        var inContext = Recorded(1) with { Spec = new SchemaSpec { Subject = ":.eu:orders" } };
        var registry = new RegistryClient(new RegistryCalls(_ => Task.FromResult(_http)));
        var recorded = new RecordedIds(null, [Recorded(9), inContext]);

        var check = await SchemaIdChecker.CheckContextsAsync(registry, recorded, default);

        Assert.Equal(new SchemaIdLoss(1, IsReassigned: false, null) { Context = "eu" }, check.Loss);
    }

    [Fact]
    public void Fingerprint_ignores_formatting()
    {
        Assert.Equal(SchemaFingerprint.Of("""{"a":1,"b":2}""", []), SchemaFingerprint.Of("""{ "b": 2, "a": 1 }""", []));
        Assert.Equal(SchemaFingerprint.Of("message A {}", []), SchemaFingerprint.Of("message A {\n}\n", []));
        Assert.NotEqual(SchemaFingerprint.Of("message A {}", []), SchemaFingerprint.Of("message B {}", []));
    }

    private static string RouteOf(int id) => $"GET /schemas/ids/{id}?fetchMaxId=true";

    private static Schema Recorded(params int[] ids) =>
        new()
        {
            Spec = new SchemaSpec { Subject = $"orders-{ids[0]}" },
            Status = new SchemaStatus
            {
                Id = ids[^1],
                SchemaHash = $"schema {ids[^1]}",
                Ids =
                [
                    .. ids.Select(id => new SchemaIdStatus
                    {
                        Id = id,
                        Fingerprint = SchemaFingerprint.Of($"message M{id}", []),
                    }),
                ],
            },
        };

    private void SetExisting(int id, int? maxId = null) =>
        _fake.Responses[RouteOf(id)] = (
            200,
            $$"""{"schema":"message M{{id}}"{{(maxId is null ? "" : $",\"maxId\":{maxId}")}} }"""
        );

    private void SetMissing(params int[] ids)
    {
        foreach (var id in ids)
            _fake.Responses[RouteOf(id)] = (404, """{"error_code":40403,"message":"Schema not found"}""");
    }

    private Task<SchemaIdCheck> CheckAsync(Schema[] schemas, Schema? audited = null)
    {
        var registry = new RegistryClient(new RegistryCalls(_ => Task.FromResult(_http)));
        var checker = new SchemaIdChecker(registry, new RecordedIds(null, [.. schemas]));
        return checker.CheckAsync(audited is null ? [] : [audited], 0, default);
    }
}
