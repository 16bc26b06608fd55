using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Worker.Setup;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Worker.Setup;

public sealed class InstallationSetupTests
{
    private const string ConfigMap = "gitopskafka-source-platform";
    private const string FirstUrl = "https://git.example.com/first.git";
    private const string SecondUrl = "https://git.example.com/second.git";

    private static readonly ObjectKey Source = new(ResourceKinds.Sources, "gitopskafka", "platform");

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly InstallationSetup _setup;

    public InstallationSetupTests() => _setup = new InstallationSetup(_api, Options.Create(new SetupOptions()));

    [Fact]
    public async Task Source_is_applied_only_when_it_is_missing_or_its_ConfigMap_changes()
    {
        var configMap = await ApplyConfigMapAsync(SpecOf(FirstUrl));
        Assert.Equal(Source, await _setup.ApplySourceAsync(ConfigMap, default));
        Assert.True((await _api.GetAsync(Source, default))!.IsOwnedBy(configMap.Uid));

        await EditSourceAsync(SecondUrl, []);
        Assert.Null(await _setup.ApplySourceAsync(ConfigMap, default));
        Assert.Equal(SecondUrl, await GetUrlAsync());

        await ApplyConfigMapAsync(SpecOf(FirstUrl + "/"));
        await _setup.ApplySourceAsync(ConfigMap, default);
        Assert.Equal(FirstUrl + "/", await GetUrlAsync());

        await _api.DeleteAsync(Source, null, default);
        Assert.Equal(Source, await _setup.ApplySourceAsync(ConfigMap, default));
    }

    [Fact]
    public async Task Source_that_a_repository_manages_is_not_overwritten()
    {
        await EditSourceAsync(SecondUrl, new JsonObject { [MetadataKeys.Source] = "gitopskafka.platform" });
        await ApplyConfigMapAsync(SpecOf(FirstUrl));

        Assert.Null(await _setup.ApplySourceAsync(ConfigMap, default));
        Assert.Equal(SecondUrl, await GetUrlAsync());
    }

    [Fact]
    public async Task Foreign_source_of_another_repository_is_not_adopted()
    {
        await EditSourceAsync(SecondUrl, []);
        await ApplyConfigMapAsync(SpecOf(FirstUrl));

        await Assert.ThrowsAsync<KubernetesApiException>(() => _setup.ApplySourceAsync(ConfigMap, default));
        Assert.Equal(SecondUrl, await GetUrlAsync());
    }

    [Fact]
    public async Task Source_that_an_earlier_release_created_is_applied_once()
    {
        const string Earlier = "setup.gitopskafka.io/config-map-version";
        var metadata = new JsonObject
        {
            ["name"] = Source.Name,
            ["annotations"] = new JsonObject { [Earlier] = "7" },
        };
        var spec = new JsonObject { ["url"] = SecondUrl };
        await ApplyAsync(ResourceKinds.Sources, metadata, "spec", spec, MetadataKeys.SetupManager);
        await ApplyConfigMapAsync(SpecOf(FirstUrl));

        Assert.Equal(Source, await _setup.ApplySourceAsync(ConfigMap, default));

        Assert.Equal(FirstUrl, await GetUrlAsync());
        Assert.Null((await _api.GetAsync(Source, default))!.Annotation(Earlier));
        Assert.Null(await _setup.ApplySourceAsync(ConfigMap, default));
    }

    [Theory]
    [InlineData(null, false, false)]
    [InlineData(null, true, true)]
    [InlineData("current", true, false)]
    [InlineData("previous", false, true)]
    public async Task Resource_without_a_record_is_compared_with_the_annotation_of_an_earlier_release(
        string? annotated,
        bool mayReplace,
        bool isApplied
    )
    {
        var metadata = new JsonObject { ["name"] = Source.Name };
        if (annotated is not null)
            metadata["annotations"] = new JsonObject { ["setup.gitopskafka.io/defaults-hash"] = annotated };
        var spec = new JsonObject { ["url"] = SecondUrl };
        await ApplyAsync(ResourceKinds.Sources, metadata, "spec", spec, MetadataKeys.SetupManager);
        var json = Source.NewObject();
        json["spec"] = new JsonObject { ["url"] = FirstUrl };
        var defaults = KubeObject.Of(Source.Type, json);
        var options = new ApplyOptions(MetadataKeys.SetupManager);

        await InstallationSetup.SeedAsync(_api, defaults, "current", options, _ => mayReplace, default);

        Assert.Equal(isApplied ? FirstUrl : SecondUrl, await GetUrlAsync());
        Assert.Equal("current", (await _api.GetAsync(Source, default))!.Status.Text(DefaultsRecord.Field));
    }

    [Fact]
    public async Task Missing_or_invalid_ConfigMap_is_reported()
    {
        var missing = await Assert.ThrowsAsync<FormatException>(() => _setup.ApplySourceAsync(ConfigMap, default));
        await ApplyConfigMapAsync("url: yaml");
        var invalid = await Assert.ThrowsAsync<FormatException>(() => _setup.ApplySourceAsync(ConfigMap, default));

        Assert.Contains($"{ConfigMap} does not exist", missing.Message, StringComparison.Ordinal);
        Assert.Contains($"{ConfigMap} must be JSON", invalid.Message, StringComparison.Ordinal);
    }

    private static string SpecOf(string url) => new JsonObject { ["url"] = url }.ToJsonString();

    private async Task<string?> GetUrlAsync() => (await _api.GetAsync(Source, default))!.At("spec", "url")?.GetString();

    private Task<KubeObject> ApplyConfigMapAsync(string spec) =>
        ApplyAsync(
            ResourceType.ConfigMaps,
            new JsonObject { ["name"] = ConfigMap },
            "data",
            new JsonObject { ["name"] = Source.Name, ["spec"] = spec }
        );

    private Task<KubeObject> EditSourceAsync(string url, JsonObject labels) =>
        ApplyAsync(
            ResourceKinds.Sources,
            new JsonObject { ["name"] = Source.Name, ["labels"] = labels },
            "spec",
            new JsonObject { ["url"] = url }
        );

    private Task<KubeObject> ApplyAsync(
        ResourceType type,
        JsonObject metadata,
        string field,
        JsonObject value,
        string manager = "kubectl"
    )
    {
        metadata["namespace"] = Source.Namespace;
        var json = new JsonObject
        {
            ["apiVersion"] = type.ApiVersion,
            ["kind"] = type.Kind,
            ["metadata"] = metadata,
            [field] = value,
        };
        return _api.ApplyAsync(KubeObject.Of(type, json), new ApplyOptions(manager), default);
    }
}
