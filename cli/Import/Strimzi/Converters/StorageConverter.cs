using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts Strimzi's storage types: <c>ephemeral</c>, <c>persistent-claim</c> and <c>jbod</c>.</summary>
internal static class StorageConverter
{
    /// <param name="mustRetain">Whether these are controllers whose brokers retain their volumes (KC-135).</param>
    public static JsonObject Convert(InputField storage, bool mustRetain = false)
    {
        var volumes = VolumesOf(storage).Where(volume => !IsEphemeral(volume)).ToList();
        if (volumes.Count == 0)
            return new JsonObject { ["ephemeral"] = true };
        foreach (var volume in VolumesOf(storage).Where(IsEphemeral))
            volume.Drop("a node cannot have both ephemeral and persistent volumes");
        var json = new JsonObject().With(("volumes", Json.List(volumes.Select(ConvertVolume))));
        if (IsJbod(storage))
            storage["type"].CarryTo(json);
        if (volumes.Find(volume => volume["kraftMetadata"].Text == "shared") is { } metadata)
        {
            metadata["kraftMetadata"].CarryTo(json);
            if (IdOf(metadata) != volumes.Min(IdOf))
                json["metadataVolume"] = IdOf(metadata);
        }

        var deletesClaims = volumes.TrueForAll(volume => volume["deleteClaim"].IsTrue);
        if (deletesClaims && mustRetain)
        {
            foreach (var volume in volumes)
                volume["deleteClaim"].Drop("a broker pool retains its volumes, so the controllers must retain theirs");
            return json;
        }

        if (deletesClaims)
            json["reclaimPolicy"] = "Delete";
        foreach (var deleteClaim in volumes.Select(volume => volume["deleteClaim"]))
        {
            if (deleteClaim.IsTrue == deletesClaims)
                deleteClaim.CarryTo(json);
            else
                deleteClaim.Drop("all volumes of a node have the same reclaim policy, so this volume is retained too");
        }

        return json;
    }

    /// <summary>Returns whether the storage converts to volumes with the reclaim policy <c>Retain</c>.</summary>
    public static bool RetainsClaims(InputField storage) =>
        VolumesOf(storage).Any(volume => !IsEphemeral(volume) && !volume["deleteClaim"].IsTrue);

    public static bool IsFullyEphemeral(InputField storage) => VolumesOf(storage).All(IsEphemeral);

    /// <summary>Records that the nodes represent storage that is completely ephemeral.</summary>
    public static void CarryEphemeral(InputField storage, JsonObject nodes)
    {
        if (!IsFullyEphemeral(storage))
            return;
        storage["type"].CarryTo(nodes);
        foreach (var volume in VolumesOf(storage).Take(1))
        {
            foreach (var name in (string[])["type", "id", "kraftMetadata"])
                volume[name].CarryTo(nodes);
        }
    }

    private static bool IsJbod(InputField storage) => storage["type"].Text == "jbod";

    private static bool IsEphemeral(InputField volume) => !volume.Exists || volume["type"].Text == "ephemeral";

    private static ImmutableArray<InputField> VolumesOf(InputField storage) =>
        IsJbod(storage) ? storage["volumes"].Items() : [storage];

    private static int IdOf(InputField volume) => volume["id"].Integer ?? 0;

    private static JsonObject? ConvertVolume(InputField volume)
    {
        volume["overrides"].Drop("the volumes of all nodes have the same storage class");
        var json = Json.Object(
            ("id", volume["id"].Copy() ?? 0),
            ("size", volume["size"].Copy()),
            ("class", volume["class"].Copy()),
            ("selector", Json.Object(("matchLabels", volume["selector"].Copy())))
        );
        return volume["type"].Text == "persistent-claim" ? volume["type"].CarryTo(json) : json;
    }
}
