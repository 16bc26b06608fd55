using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>Makes a server-side apply conditional on the state of the object. Pure.</summary>
internal static class Preconditions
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
}
