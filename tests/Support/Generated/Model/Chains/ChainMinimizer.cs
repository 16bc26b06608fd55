namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>Shortens a failing chain, so that a reader sees only the moves that the failure needs.</summary>
internal static class ChainMinimizer
{
    /// <summary>Drops moves until the chain passes without any one of the remaining moves.</summary>
    public static ChainRecipe Minimize(ChainRecipe recipe, Func<ChainRecipe, bool> fails)
    {
        int before;
        do
        {
            before = recipe.Moves.Count;
            // The moves after the failure are the most likely to be irrelevant, and each removal speeds up later runs.
            for (var index = recipe.Moves.Count - 1; index >= 0; index--)
            {
                var shorter = recipe with { Moves = recipe.Moves.RemoveAt(index) };
                if (fails(shorter))
                    recipe = shorter;
            }
        } while (recipe.Moves.Count < before);
        return recipe;
    }
}
