using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Integration.ExternalServices;
using GitOpsKafka.Tests.Integration.Schemas;

namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>Imports a real Connect worker and a real registry behind HTTPS gateways, and lets the product manage them.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ServiceAdoptionTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Secret = "opensesame";

    [SkippableFact]
    public Task Imported_connector_is_adopted_without_a_write() =>
        RunOnPlatformAsync(async () =>
        {
            await using var connect = new PlainConnect(Platform.Kafka);
            await connect.WaitUntilReadyAsync();
            await connect.PutAsync(
                "Order_Feed",
                new Dictionary<string, string>
                {
                    ["connector.class"] = "org.apache.kafka.connect.file.FileStreamSourceConnector",
                    ["file"] = connect.Write("lines", ""),
                    ["topic"] = "order-feed",
                    ["batch.size"] = "010",
                    ["api.token"] = Secret,
                }
            );

            await AssertAdoptedAsync("imported-connect", "connect", connect.Url, KafkaConnector.KindName, 1);
        });

    [SkippableFact]
    public Task Subjects_imported_from_Karapace_are_adopted_without_a_write() =>
        RunOnPlatformAsync(async () =>
        {
            var skipReason = TestDependencies.Current.RegistrySkipReason;
            Skip.If(skipReason is not null, skipReason);
            await using var registry = await RealRegistry.StartAsync(default);

            await AssertSubjectsAdoptedAsync("karapace", registry.Client, registry.Url);
        });

    [SkippableFact]
    public Task Subjects_imported_from_Apicurio_are_adopted_without_a_write() =>
        RunOnPlatformAsync(async () =>
        {
            var skipReason = TestDependencies.Current.ApicurioSkipReason;
            Skip.If(skipReason is not null, skipReason);
            await using var registry = new ApicurioRegistry();
            await registry.WaitUntilReadyAsync();

            await AssertSubjectsAdoptedAsync("apicurio", registry.Client, registry.Url);
        });

    /// <summary>Also checks that a later commit registers a new version.</summary>
    private async Task AssertSubjectsAdoptedAsync(string name, ISchemaRegistry registry, Uri url)
    {
        SchemaSpec[] schemas =
        [
            new() { Subject = "Money/ä b", Schema = """{"type": "fixed", "name": "Money", "size": 8}""" },
            new()
            {
                Subject = "events",
                Type = SchemaType.Json,
                Schema = """{"$schema": "http://json-schema.org/draft-07/schema#", "type": "object"}""",
            },
            new()
            {
                Subject = "id",
                Type = SchemaType.Protobuf,
                Schema = "syntax = \"proto3\";\nmessage Id { string v = 1; }\n",
            },
        ];
        foreach (var schema in schemas)
            await registry.RegisterAsync(new Schema { Spec = schema }, default);
        await registry.SetCompatibilityAsync("events", SchemaCompatibility.None, default);

        await AssertAdoptedAsync(name, "registry", url, Schema.KindName, schemas.Length, async files =>
        {
            var path = $"{name}/schemas/events.yaml";
            await Platform.PushAsync(Files((path, files[path]!.Replace("object", "string"))), "Change a schema");
            var events = new Schema { Spec = schemas[1] };
            await Eventually.TrueAsync(
                async () => (await registry.DescribeSubjectAsync(events, null, default)).Versions.Length == 2,
                "the second version"
            );
        });
    }

    /// <param name="name">The name of the directory and of the namespace.</param>
    /// <param name="prefix">The first word of the server's flags.</param>
    /// <param name="afterAdoption">Gets the imported files.</param>
    private async Task AssertAdoptedAsync(
        string name,
        string prefix,
        Uri backend,
        string kind,
        int count,
        Func<Dictionary<string, string?>, Task>? afterAdoption = null
    )
    {
        using var folder = new TempFolder("import-service");
        using var ca = new CertificateAuthority(prefix);
        await using var gateway = await ApiGateway.StartAsync(ca);
        gateway.Backend = backend;
        await File.WriteAllTextAsync(folder.File("ca.crt"), ca.CertificatePem);
        var directory = Path.Combine(Platform.WorkingCopy.Folder, name);
        string[] arguments =
        [
            Checkout.GetProgramPath("cli"),
            "import",
            directory,
            $"--{prefix}-url={gateway.Url}",
            $"--{prefix}-ca-file={folder.File("ca.crt")}",
            $"--namespace={name}",
            "--mode=Manage",
            "--output=json",
        ];
        var login = new Dictionary<string, string?>
        {
            [$"GITOPSKAFKA_{prefix.ToUpperInvariant()}_USERNAME"] = PlainConnect.User,
            [$"GITOPSKAFKA_{prefix.ToUpperInvariant()}_PASSWORD"] = PlainConnect.Password,
        };

        var import = (await ToolRun.RunAsync("dotnet", arguments, default, login)).EnsureSuccess();
        await ImportCli.FollowStepsAsync(import, Platform.Kubeconfig, PlainConnect.Password + "\n");
        var files = ImportCli.ReadFiles(directory);
        await Platform.PushAsync(files, $"Import the {prefix}");
        await Eventually.TrueAsync(
            async () =>
                (await Platform.Api.ListAsync(ResourceKinds.Get(kind).Type, name, null, default)).Items.Count(IsReady)
                == count,
            $"each {kind} to be Ready"
        );

        await ImportCli.AssertPlanIsEmptyAsync(directory, Platform.Kubeconfig);
        Assert.All([import.Output, .. files.Values], text =>
            Assert.DoesNotMatch($"{Secret}|{PlainConnect.Password}", text)
        );

        // A POST to a subject only looks up a schema.
        Assert.All(gateway.Requests, request =>
            Assert.Matches("^(GET |POST /subjects/(?!.*/versions))", $"{request.Method} {request.Target}")
        );
        if (afterAdoption is not null)
            await afterAdoption(files);
        await Platform.PushAsync(files.ToDictionary(file => file.Key, string? (_) => null), $"Remove the {prefix}");
    }
}
