using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Clients.Registries;

/// <summary>Tests the registry client with responses of Karapace 6.2.0.</summary>
public sealed class RegistryClientTests : IDisposable
{
    private const string SubjectNotFound = """{"error_code":40401,"message":"Subject 'orders-value' not found."}""";

    private static readonly Schema Subject = (Schema)World.Subject().Value;

    private readonly RegistryFake _fake = new();
    private readonly RegistryClient _registry;
    private int _connectionCount;

    public RegistryClientTests() =>
        _registry = new RegistryClient(
            new RegistryCalls(_ =>
            {
                _connectionCount++;
                return Task.FromResult(
                    new HttpClient(_fake, disposeHandler: false) { BaseAddress = new Uri("http://shop-registry:8081") }
                );
            })
        );

    public void Dispose() => _fake.Dispose();

    [Fact]
    public async Task Deleted_subject_is_omitted_even_if_the_schema_list_contains_it()
    {
        SetResponse("GET /config", 200, """{"compatibilityLevel":"FULL"}""");
        SetResponse("GET /subjects", 200, """["orders-value"]""");
        SetResponse(
            "GET /schemas?latestOnly=true",
            200,
            """[{"subject":"gone","version":1,"id":1,"schema":"\"int\""},{"subject":"orders-value","version":3,"id":7,"schema":"\"string\""}]"""
        );
        SetResponse(
            "GET /config/orders-value",
            404,
            """{"error_code":40408,"message":"Subject 'orders-value' does not have subject-level compatibility configured"}"""
        );

        var view = await _registry.DescribeAsync(["orders-value"], default);

        Assert.Equal(KeyValuePair.Create("orders-value", 3), Assert.Single(view.Subjects));
        Assert.Equal(SchemaCompatibility.Full, view.Compatibility);
        Assert.Null(view.Levels["orders-value"]);
        Assert.Empty(_fake.Writes);
    }

    [Fact]
    public async Task Lookup_returns_the_version_and_id_of_a_schema()
    {
        SetVersions("[1]", all: "[1,2]");
        SetResponse(
            "POST /subjects/orders-value",
            200,
            """{"subject":"orders-value","version":1,"id":7,"schema":"{}"}"""
        );
        SetResponse("GET /config/orders-value", 200, """{"compatibilityLevel":"NONE"}""");

        var view = await _registry.FindAsync(Subject, default);

        Assert.Equal(new SchemaRegistration(1, 7), view.Place);
        Assert.Equal(2, view.Subjects["orders-value"]);
        Assert.Equal(SchemaCompatibility.None, view.Levels["orders-value"]);
    }

    [Fact]
    public async Task Version_of_the_context_in_the_url_is_found()
    {
        var url = new Uri("http://shop-registry:8081/contexts/.eu/");
        using var http = new HttpClient(_fake, disposeHandler: false) { BaseAddress = url };
        var registry = new RegistryClient(new RegistryCalls(_ => Task.FromResult(http)));
        SetResponse("GET /contexts/.eu/subjects/orders/versions/2", 200, """{"subject":":.eu:orders","id":7}""");

        Assert.Equal(7, await registry.FindIdAsync("orders", 2, default));
    }

    /// <summary>Confluent Schema Registry falls back to other contexts.</summary>
    [Fact]
    public async Task Version_of_another_context_is_not_registered_in_the_subject()
    {
        const string Linked = """{"subject":":.linked:orders-value","version":2,"id":7,"schema":"{}"}""";
        SetVersions("[1]", all: "[1]");
        SetResponse("POST /subjects/orders-value", 200, Linked);
        SetResponse("GET /subjects/orders-value/versions/2", 200, Linked);
        SetResponse("GET /config/orders-value", 200, """{"compatibilityLevel":"NONE"}""");
        SetResponse("GET /config", 200, """{"compatibilityLevel":"NONE"}""");

        Assert.Equal(SchemaRegistration.None, (await _registry.FindAsync(Subject, default)).Place);
        Assert.Null(await _registry.FindIdAsync("orders-value", 2, default));
    }

    /// <summary>The responses are those of Apicurio Registry 3.3.3.</summary>
    [Theory]
    [InlineData("NONE", "BACKWARD", "BACKWARD", null)]
    [InlineData("NONE", "NONE", "BACKWARD", SchemaCompatibility.None)]
    [InlineData("NONE", "NONE", "NONE", null)]
    [InlineData("BACKWARD", "BACKWARD", "BACKWARD", SchemaCompatibility.Backward)]
    public async Task Exported_subject_has_only_a_level_of_its_own(
        string reported,
        string effective,
        string globalLevel,
        SchemaCompatibility? expected
    )
    {
        SetResponse("GET /subjects/orders-value/versions/latest", 200, """{"version":1,"id":1,"schema":"{}"}""");
        SetResponse("GET /config/orders-value", 200, $$"""{"compatibilityLevel":"{{reported}}"}""");
        SetResponse(
            "GET /config/orders-value?defaultToGlobal=true",
            200,
            $$"""{"compatibilityLevel":"{{effective}}"}"""
        );
        SetResponse("GET /config", 200, $$"""{"compatibilityLevel":"{{globalLevel}}"}""");

        Assert.Equal(expected, (await _registry.ReadLatestAsync("orders-value", default))!.Spec.Compatibility);
    }

    /// <summary>The registry explains why it cannot parse the schema when the client tries to register it.</summary>
    [Fact]
    public async Task Schema_that_the_registry_cannot_parse_is_not_found()
    {
        SetVersions("[1]", all: "[1]");
        SetResponse(
            "POST /subjects/orders-value",
            422,
            """{"error_code":42201,"message":"Error while looking up schema under subject orders-value"}"""
        );
        SetResponse("GET /config/orders-value", 404, SubjectNotFound);
        SetResponse("GET /config", 200, """{"compatibilityLevel":"FULL"}""");

        var view = await _registry.FindAsync(Subject, default);

        Assert.Equal(SchemaRegistration.None, view.Place);
        Assert.Equal(SchemaCompatibility.Full, view.Compatibility);
    }

    [Fact]
    public async Task Rejection_is_truncated_when_the_registry_echoes_a_long_schema()
    {
        SetResponse(
            "POST /subjects/orders-value/versions",
            422,
            $$"""{"error_code":42201,"message":"Invalid AVRO schema. Error: Invalid schema {{new string('x', 100_000)}}"}"""
        );

        Assert.InRange(
            (await Assert.ThrowsAsync<ServerApiException>(() => _registry.RegisterAsync(Subject, default)))
                .Message
                .Length,
            500,
            600
        );
    }

    [Fact]
    public async Task Failure_without_a_message_reports_the_HTTP_status()
    {
        SetResponse("POST /subjects/orders-value/versions", 500, "Internal Server Error");

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => _registry.RegisterAsync(Subject, default));

        Assert.Equal(
            (false, "register the schema of subject orders-value: HTTP 500"),
            (failure.IsRejection, failure.Message)
        );
    }

    [Fact]
    public async Task Rejection_includes_the_message_of_the_registry()
    {
        SetResponse(
            "POST /subjects/orders-value/versions",
            409,
            """{"error_code":409,"message":"Incompatible schema, compatibility_mode=BACKWARD."}"""
        );

        var rejection = await Assert.ThrowsAsync<ServerApiException>(() => _registry.RegisterAsync(Subject, default));

        Assert.Equal(
            (
                true,
                "Registry",
                "register the schema of subject orders-value: Incompatible schema, compatibility_mode=BACKWARD."
            ),
            (rejection.IsRejection, rejection.Server, rejection.Message)
        );
        Assert.Equal(
            ["""POST /subjects/orders-value/versions {"schema":"{\"type\":\"string\"}","schemaType":"AVRO"}"""],
            _fake.Writes.Select(write => write.Replace("\\u0022", "\\\"", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Schema_is_not_registered_until_its_references_exist()
    {
        SetVersions("[1]", all: "[1]");
        SetResponse("GET /config/orders-value", 404, SubjectNotFound);
        SetResponse("GET /config", 200, """{"compatibilityLevel":"FULL"}""");
        SetResponse("GET /subjects/address-value/versions/2", 404, SubjectNotFound);
        var schema = Subject with
        {
            Spec = Subject.Spec with
            {
                References =
                [
                    new SchemaReference
                    {
                        Name = "Address",
                        Subject = "address-value",
                        Version = 2,
                    },
                ],
            },
        };

        var position = (await _registry.FindAsync(schema, default)).Place;
        var failure = await Assert.ThrowsAsync<ServerApiException>(() => _registry.RegisterAsync(schema, default));

        Assert.Equal(SchemaRegistration.None, position);
        Assert.Equal((false, "ReferenceNotRegistered"), (failure.IsRejection, failure.Reason));
        Assert.Contains("version 2 of subject address-value", failure.Message);
        Assert.Empty(_fake.Writes);
    }

    [Fact]
    public async Task Generic_404_from_another_server_does_not_mean_that_the_subject_is_missing()
    {
        var failure = await Assert.ThrowsAsync<ServerApiException>(() => _registry.FindAsync(Subject, default));
        Assert.False(failure.IsRejection);

        SetResponse("GET /subjects/orders-value/versions", 404, SubjectNotFound);
        SetResponse("GET /config/orders-value", 404, SubjectNotFound);
        Assert.Equal(SchemaRegistration.None, (await _registry.FindAsync(Subject, default)).Place);
        Assert.Equal(2, _connectionCount);
    }

    [Theory]
    [InlineData(200, "[1,2]", true)]
    [InlineData(404, SubjectNotFound, false)]
    public async Task Delete_returns_whether_the_subject_existed(int status, string body, bool expected)
    {
        SetResponse("DELETE /subjects/orders-value", status, body);

        Assert.Equal(expected, await _registry.DeleteAsync("orders-value", default));
    }

    /// <summary>
    /// Karapace rejects the deletion even if the schemas that reference the subject have been deleted.
    /// </summary>
    [Theory]
    [InlineData("""[{"subject":"invoices-value","version":1}]""", true)]
    [InlineData("[]", false)]
    public async Task Referenced_subject_is_retried_while_referrers_exist_and_kept_once_they_are_deleted(
        string referencingVersions,
        bool isRetriable
    )
    {
        SetResponse(
            "DELETE /subjects/orders-value",
            422,
            """{"error_code":42206,"message":"One or more references exist to the schema"}"""
        );
        SetVersions("[1,2]", all: "[1,2]");
        SetResponse("GET /subjects/orders-value/versions/1/referencedby", 200, "[3]");
        SetResponse("GET /subjects/orders-value/versions/2/referencedby", 200, "[]");
        SetResponse("GET /schemas/ids/3/versions", 200, referencingVersions);

        if (isRetriable)
        {
            var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
                _registry.DeleteAsync("orders-value", default)
            );
            Assert.Equal((false, "SubjectReferenced"), (failure.IsRejection, failure.Reason));
            Assert.Contains("subject invoices-value references it", failure.Message);
        }
        else
        {
            Assert.False(await _registry.DeleteAsync("orders-value", default));
        }
    }

    [Fact]
    public async Task Rejected_deletion_reads_no_schema_after_the_first_referrer()
    {
        SetResponse("DELETE /subjects/orders-value", 422, """{"error_code":42206,"message":"References exist"}""");
        SetVersions("[1]", all: "[1]");
        SetResponse("GET /subjects/orders-value/versions/1/referencedby", 200, "[3,4]");
        SetResponse("GET /schemas/ids/3/versions", 200, """[{"subject":"invoices-value","version":1}]""");
        SetResponse("GET /schemas/ids/4/versions", 503, "Service Unavailable");

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            _registry.DeleteAsync("orders-value", default)
        );

        Assert.Equal("SubjectReferenced", failure.Reason);
    }

    private void SetResponse(string request, int status, string body) => _fake.Responses[request] = (status, body);

    /// <summary>Sets the responses that list the versions of the subject.</summary>
    /// <param name="all">The versions, including the deleted ones.</param>
    private void SetVersions(string active, string all)
    {
        SetResponse("GET /subjects/orders-value/versions", 200, active);
        SetResponse("GET /subjects/orders-value/versions?deleted=true", 200, all);
    }
}
