namespace GitOpsKafka.Core.Ports;

/// <summary>Makes a server-side apply conditional on the state of the object. Pure.</summary>
public static class Preconditions
{
    /// <summary>
    /// A resource version that no object has, which makes an apply create-only. The API server compares the version
    /// only if the object exists (<c>Store.Update</c> in k8s.io/apiserver/pkg/registry/generic/registry/store.go).
    /// </summary>
    public const string CreateOnlyVersion = "9223372036854775807";

    /// <summary>Returns an object whose apply fails with a conflict unless the live object is as expected.</summary>
    /// <param name="expected">The expected live object; null if no object is expected.</param>
    public static KubeObject Require(KubeObject desired, KubeObject? expected)
    {
        var json = desired.ToNode();
        var metadata = json["metadata"]!;
        metadata["resourceVersion"] = expected?.ResourceVersion ?? CreateOnlyVersion;
        // Without the UID, the apply would recreate an object that was deleted.
        if (expected is not null)
            metadata["uid"] = expected.Uid;
        return KubeObject.Of(desired.Key.Type, json);
    }

    /// <summary>Returns an object whose apply fails with a conflict if another object has taken the name.</summary>
    /// <param name="live">The object as it was read, which may change; null if it did not exist.</param>
    public static KubeObject Pin(KubeObject desired, KubeObject? live)
    {
        if (desired.Uid.Length > 0 || desired.ResourceVersion.Length > 0)
            return desired;
        if (live is null)
            return Require(desired, null);
        var json = desired.ToNode();
        json["metadata"]!["uid"] = live.Uid;
        return KubeObject.Of(desired.Key.Type, json);
    }
}
