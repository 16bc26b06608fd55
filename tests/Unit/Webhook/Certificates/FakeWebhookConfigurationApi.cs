using System.Net;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Webhook.Certificates;

/// <summary>
/// A fake API server that contains the CA Secret and the ValidatingWebhookConfiguration, as they are right after
/// installation.
/// </summary>
internal sealed class FakeWebhookConfigurationApi : KubernetesApiStub
{
    public static readonly ObjectKey Secret = new(ResourceType.Secrets, "gitopskafka", "gitopskafka-webhook-ca");

    public static readonly ObjectKey ValidatingConfiguration = new(
        ResourceType.ValidatingWebhookConfigurations,
        "",
        "gitopskafka"
    );

    public static readonly ObjectKey MutatingConfiguration = new(
        ResourceType.MutatingWebhookConfigurations,
        "",
        "gitopskafka"
    );

    private readonly Dictionary<ObjectKey, JsonObject> _objects = new()
    {
        [Secret] = Parse(
            """{"apiVersion":"v1","kind":"Secret","metadata":{"name":"gitopskafka-webhook-ca","namespace":"gitopskafka","resourceVersion":"1","annotations":{}}}"""
        ),
        [ValidatingConfiguration] = Parse(
            """
            {"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingWebhookConfiguration","metadata":{"name":"gitopskafka","resourceVersion":"2"},
             "webhooks":[{"name":"validate.gitopskafka.io","failurePolicy":"Fail","clientConfig":{"service":{"name":"gitopskafka-webhook","namespace":"gitopskafka"}}}]}
            """
        ),
    };

    private int _version = 2;
    private (int Version, ImmutableArray<Certificate> Trusted) _parsedBundle;

    /// <summary>
    /// Runs before each call and after each write, so that a test can run another replica or crash the caller at that
    /// point.
    /// </summary>
    public Func<Task> Interleave { get; set; } = static () => Task.CompletedTask;

    /// <summary>The CA certificates that API servers trust.</summary>
    public ImmutableArray<Certificate> Trusted
    {
        get
        {
            var bundle = _objects[ValidatingConfiguration]["webhooks"]![0]!["clientConfig"]!
                ["caBundle"]
                ?.GetValue<string>() ?? "";
            if (_parsedBundle.Version != _version)
                _parsedBundle = (
                    _version,
                    Certificate.ReadAllOrEmpty(Encoding.UTF8.GetString(Convert.FromBase64String(bundle)))
                );
            return _parsedBundle.Trusted;
        }
    }

    /// <summary>Edits an object directly, as kubectl would, and increments its resource version.</summary>
    public void Edit(ObjectKey key, Action<JsonObject> edit)
    {
        edit(_objects[key]);
        _objects[key]["metadata"]!["resourceVersion"] = $"{++_version}";
    }

    public void SetCaBundle(string pem) =>
        Edit(ValidatingConfiguration, live =>
            live["webhooks"]![0]!["clientConfig"]!["caBundle"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(pem))
        );

    public void RequestRotation(string request) =>
        Edit(Secret, live => live["metadata"]!["annotations"]![RotationRequests.Annotation] = request);

    public void Remove(ObjectKey key) => _objects.Remove(key);

    /// <summary>Adds the optional MutatingWebhookConfiguration, which enables admission defaults.</summary>
    public void InstallMutatingWebhook() =>
        _objects[MutatingConfiguration] = Parse(
            """
            {"apiVersion":"admissionregistration.k8s.io/v1","kind":"MutatingWebhookConfiguration","metadata":{"name":"gitopskafka","resourceVersion":"1"},
             "webhooks":[{"name":"default.gitopskafka.io","failurePolicy":"Ignore","clientConfig":{"service":{"name":"gitopskafka-webhook","namespace":"gitopskafka"}}}]}
            """
        );

    /// <summary>Returns the CA bundle as base64-encoded PEM, or null if none has been injected yet.</summary>
    public string? GetCaBundle(ObjectKey configurationKey) =>
        _objects[configurationKey]["webhooks"]![0]!["clientConfig"]!["caBundle"]?.GetValue<string>();

    public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        await Interleave();
        return _objects.TryGetValue(key, out var live) ? KubeObject.Of(key.Type, live) : null;
    }

    public override async Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        await Interleave();
        if (desired.ResourceVersion != _objects[desired.Key]["metadata"]!["resourceVersion"]!.GetValue<string>())
            throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", "the object has been modified");
        Edit(desired.Key, live => Merge(live, desired.ToNode()));
        await Interleave();
        return KubeObject.Of(desired.Key.Type, _objects[desired.Key]);
    }

    private static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();

    /// <summary>
    /// Implements the part of server-side apply that these tests need: entries of <c>webhooks</c> are merged by name.
    /// </summary>
    private static void Merge(JsonObject live, JsonObject desired)
    {
        foreach (var (name, value) in desired)
        {
            if (name == "webhooks")
                MergeEntries(live[name]!.AsArray(), value!.AsArray());
            else if (value is JsonObject child && live[name] is JsonObject existing)
                Merge(existing, child);
            else
                live[name] = value?.DeepClone();
        }
    }

    private static void MergeEntries(JsonArray live, JsonArray desired)
    {
        foreach (var entry in desired)
        {
            if (live.SingleOrDefault(existing => JsonNode.DeepEquals(existing!["name"], entry!["name"])) is { } found)
                Merge(found.AsObject(), entry!.AsObject());
            else
                live.Add(entry!.DeepClone());
        }
    }
}
