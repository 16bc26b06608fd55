using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Compares ready resources with the passwords and schemas in the servers, which no snapshot has.</summary>
internal sealed class HiddenValues(SimulatedServers servers, PlatformSnapshot snapshot)
{
    private readonly ResourceSet _live = ResourceSet.Of(snapshot);

    public IEnumerable<Failure> FindContradictions()
    {
        foreach (var key in _live.Keys.Where(IsReady))
        {
            if (key.Kind == "KafkaUser" && IsPasswordRejected(key))
                yield return new Failure("rest: Kafka rejects the password of a ready KafkaUser", $"{key}");
            if (key.Kind == "Schema" && IsSchemaMissing(key))
                yield return new Failure("rest: the text of a ready Schema is not registered", $"{key}");
        }
    }

    private static string Decode(JsonElement secret, string key) =>
        Encoding.UTF8.GetString(Convert.FromBase64String(secret.TextAt("data", key) ?? ""));

    private bool IsReady(ResourceKey key) =>
        _live[key].HasCondition("Ready")
        && !_live[key].HasCondition("Blocked")
        && !_live[key].Field("metadata", "deletionTimestamp").Exists()
        && !_live.IsOnlyObserved(key);

    private bool IsPasswordRejected(ResourceKey user)
    {
        if (_live[user].TextAt("spec", "authentication", "type") != "scram-sha-512")
            return false;
        var secret = snapshot.Get($"kubernetes/Secret/{user.Namespace}/{_live[user].TextAt("status", "secret")}");
        var server = _live.ServerOf(_live.ParentOf(user));
        return !servers.Clusters.Any(cluster =>
            server == $"kafka/{cluster.Name}"
            && cluster.Server.Accepts(Decode(secret, "username"), Decode(secret, "password"))
        );
    }

    private bool IsSchemaMissing(ResourceKey schema)
    {
        var server = _live.ServerOf(_live.ParentOf(schema));
        var subject = _live[schema].TextAt("spec", "subject") ?? schema.Name;
        return !servers
            .Registries.Where(registry => server == $"registry/{registry.Name}")
            .SelectMany(registry => registry.Server.Subjects.GetValueOrDefault(subject) ?? [])
            .Any(version => !version.IsDeleted && version.Spec.Schema == _live[schema].TextAt("spec", "schema"));
    }
}
