using System.Runtime.CompilerServices;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Mutation;

/// <summary>
/// Runs all static constructors while no mutant is active. One process tests many mutants in sequence. If the first
/// mutant corrupted a static table, the tests would fail for all later mutants, and each would count as killed. As a
/// consequence, mutants in code that only initializes such tables always survive. See
/// https://github.com/stryker-mutator/stryker-net/pull/3695.
/// </summary>
internal static class StaticInitializer
{
    private const int NoMutant = -1;

    [ModuleInitializer]
    internal static void Initialize()
    {
        // Stryker.NET writes the id of the active mutant to this file. It waits until the process has started before it
        // writes the next id.
        if (Environment.GetEnvironmentVariable("STRYKER_MUTANT_FILE") is not { } file)
            return;
        var mutant = ExchangeActiveMutant(file, NoMutant);
        foreach (var type in TypesToInitialize().Where(type => !type.ContainsGenericParameters))
            RuntimeHelpers.RunClassConstructor(type.TypeHandle);
        ExchangeActiveMutant(file, mutant);
    }

    /// <summary>
    /// Returns the types of the product and of the tests, because the tests also build static tables with the product's
    /// code.
    /// </summary>
    private static IEnumerable<Type> TypesToInitialize() =>
        new[] { typeof(RuleSet), typeof(AdmissionReviewer), typeof(StaticInitializer) }.SelectMany(type =>
            type.Assembly.GetTypes()
        );

    /// <summary>
    /// Sets the active mutant and returns the previous one. The file is written in place, because the mutated code maps
    /// it into memory.
    /// </summary>
    private static int ExchangeActiveMutant(string file, int mutant)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        var previous = new byte[sizeof(int)];
        stream.ReadExactly(previous);
        stream.Position = 0;
        stream.Write(BitConverter.GetBytes(mutant));
        return BitConverter.ToInt32(previous);
    }
}
