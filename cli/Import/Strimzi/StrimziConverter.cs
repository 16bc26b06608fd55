using GitOpsKafka.Cli.Import.Strimzi.Converters;
using GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;
using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi;

/// <summary>
/// Converts Strimzi's resources to manifests, and reports each of its objects and fields that the manifests do not
/// represent. It does no I/O, and each resource can be converted only once.
/// </summary>
internal static class StrimziConverter
{
    /// <exception cref="CommandException">The input is incomplete or ambiguous.</exception>
    public static ImportResult Convert(IReadOnlyList<StrimziResource> resources, ConversionOptions options)
    {
        foreach (var resource in resources)
        {
            if (ReasonToSkip(resource, options) is { } reason)
                resource.Skip(reason);
        }

        var supported = resources.Where(resource => resource.SkipReason is null).ToList();
        CheckIdentities(supported);
        var copies = FindCopies(supported);
        var conversion = new Conversion(supported.Except(copies), options)
        {
            ConfigMaps = [.. resources.Where(resource => resource.Kind == "ConfigMap")],
        };
        ConvertAll(conversion);
        Report(resources.Except(copies).Where(resource => resource.IsReported), conversion.Result);
        return conversion.Result;
    }

    private static string? ReasonToSkip(StrimziResource resource, ConversionOptions options) =>
        resource.Kind switch
        {
            _ when !resource.IsStrimzi => "it is not a resource of Strimzi",

            StrimziKinds.MirrorMaker => "MirrorMaker 1 is not supported; use a KafkaMirror",
            StrimziKinds.Access => "the Secret of a KafkaUser contains the address and the client properties",
            StrimziKinds.MirrorMaker2
            or StrimziKinds.Bridge
            or StrimziKinds.Rebalance when options.Target == ConversionTarget.External => "Strimzi continues to run it",
            _ when !StrimziKinds.Types.Any(type => type.Kind == resource.Kind) =>
                "the kind is misspelled or has no equivalent",
            _ when !StrimziKinds.HasSupportedVersion(resource) => "only the API versions v1beta2 and v1 are supported",
            _ => null,
        };

    private static void CheckIdentities(List<StrimziResource> resources)
    {
        foreach (var resource in resources)
        {
            var location = resource.LocationOf(resource.Root);
            if (!ResourceNames.IsValid(resource.Name))
                throw new CommandException(
                    $"{location}the {resource.Kind} has no valid metadata.name; correct the name"
                );
            if (resource.Namespace.Length == 0)
                throw new CommandException($"{location}{resource} has no namespace; set one with --namespace");
            if (!ResourceNames.IsValidLabel(resource.Namespace))
                throw new CommandException(
                    $"{location}{resource} has no valid metadata.namespace; correct the namespace"
                );
        }
    }

    /// <summary>Returns the resources that repeat an earlier one.</summary>
    /// <exception cref="CommandException">
    /// Two definitions of a resource differ, so only the user can choose.
    /// </exception>
    private static List<StrimziResource> FindCopies(List<StrimziResource> resources)
    {
        var repeated = resources
            .GroupBy(resource => (resource.Kind, resource.Namespace, resource.Name))
            .SelectMany(definitions => definitions.Skip(1).Select(copy => (First: definitions.First(), Copy: copy)))
            .ToList();
        var conflicts = repeated
            .Where(pair => !pair.Copy.IsCopyOf(pair.First))
            .Select(pair =>
                $"{pair.Copy.Source}: {pair.Copy} is also defined in {pair.First.Source}, with other values"
            )
            .ToList();
        if (conflicts.Count == 0)
            return repeated.ConvertAll(pair => pair.Copy);

        conflicts.Add("select one overlay or folder with --file, or list the others in .sourceignore");
        throw new CommandException(conflicts);
    }

    private static void ConvertAll(Conversion conversion)
    {
        foreach (var kafka in conversion.All(StrimziKinds.Kafka))
        {
            if (conversion.IsExternal)
                new ExternalClusterConverter(conversion, kafka).Convert();
            else
                new ClusterConverter(conversion, kafka).Convert();
        }

        foreach (var pool in conversion.All(StrimziKinds.NodePool))
        {
            if (conversion.Find(StrimziKinds.Kafka, pool.Namespace, pool.ClusterLabel.Text) is null)
                pool.Skip("the input does not contain the Kafka that its label strimzi.io/cluster names");
        }

        foreach (var topic in conversion.All(StrimziKinds.Topic))
            TopicConverter.Convert(conversion, topic);
        foreach (var user in conversion.All(StrimziKinds.User))
            new UserConverter(conversion, user).Convert();
        ConnectConverter.ConvertAll(conversion);
        foreach (var mirrorMaker in conversion.All(StrimziKinds.MirrorMaker2))
            new MirrorMakerConverter(conversion, mirrorMaker).Convert();
        foreach (var bridge in conversion.All(StrimziKinds.Bridge))
            BridgeConverter.Convert(conversion, bridge);
        foreach (var rebalance in conversion.All(StrimziKinds.Rebalance))
            RebalanceConverter.ConvertRequest(conversion, rebalance);
    }

    private static void Report(IEnumerable<StrimziResource> resources, ImportResult result)
    {
        var unconverted = new UnconvertedFields(result.Manifests.Select(manifest => manifest.Spec));
        foreach (var resource in resources)
        {
            if (resource.SkipReason is { } skipReason)
            {
                result.Omissions.Add(new Omission($"{resource.LocationOf(resource.Root)}{resource}", null, skipReason));
                continue;
            }

            foreach (var (field, reason) in unconverted.Of(resource))
                result.Omissions.Add(new Omission($"{resource.LocationOf(field)}{resource}", $"{field.Path}", reason));
        }
    }
}
